// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Divides the namespaces among the members in proportion to their weights. A pure function. */
final class Shares {

    private Shares() {}

    /**
     * Each member gets its exact share, rounded down. What remains goes first to members that already lead more than
     * that, so that no namespace moves for the sake of rounding.
     *
     * @param loads how many namespaces each member leads
     */
    static Map<String, Integer> of(int namespaces, List<Peer> members, Map<String, Integer> loads) {
        ToLongFunction<Peer> weight = weights(namespaces, members);
        long total = members.stream().mapToLong(weight).sum();
        ToLongFunction<Peer> fraction = member -> namespaces * weight.applyAsLong(member) % total;
        Map<String, Integer> shares = new TreeMap<>();
        members.forEach(member -> shares.put(member.id(), (int) (namespaces * weight.applyAsLong(member) / total)));
        List<Peer> roundedUp = members.stream()
                .filter(member -> fraction.applyAsLong(member) > 0)
                .sorted(Comparator.comparing((Peer member) ->
                                loads.getOrDefault(member.id(), 0) <= shares.getOrDefault(member.id(), 0))
                        .thenComparing(Comparator.comparingLong(fraction).reversed())
                        .thenComparing(Peer::id))
                .limit(members.stream().mapToLong(fraction).sum() / total)
                .toList();
        roundedUp.forEach(member -> shares.merge(member.id(), 1, Integer::sum));
        return shares;
    }

    /** A member that declines everything has no share. Standbys count only if no other member can work. */
    private static ToLongFunction<Peer> weights(int namespaces, List<Peer> members) {
        ToLongFunction<Peer> able = member -> member.declines().cardinality() < namespaces ? 1 : 0;
        ToLongFunction<Peer> weighted = member -> able.applyAsLong(member) * member.weight();
        if (members.stream().mapToLong(weighted).sum() > 0) {
            return weighted;
        }
        return members.stream().mapToLong(able).sum() > 0 ? able : member -> 1;
    }
}
