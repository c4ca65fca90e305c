// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * The rule that decides what a member takes and gives up: a pure function of its {@link GroupSnapshot}. Members that
 * know the same deal the leaderless namespaces out in the same way, so each namespace has one taker without a
 * coordinator.
 *
 * @param shares how many namespaces each member should lead
 * @param take the leaderless namespaces that fall to this member
 * @param deputy the leaderless namespaces for which this member steps in first if their taker fails
 * @param offers the namespaces of this member that a member below its share would take
 * @param surplus how many of the offers this member should give up
 */
record BalancePlan(
        Map<String, Integer> shares, BitSet leaderless, BitSet take, BitSet deputy, BitSet offers, int surplus) {

    static BalancePlan of(GroupSnapshot situation) {
        PeerReport self = situation.self();
        List<PeerReport> members = situation.members();
        Map<String, Integer> loads = new HashMap<>();
        BitSet leaderless = new BitSet();
        leaderless.set(0, situation.namespaces());
        leaderless.andNot(situation.draining());
        situation.leaders().forEach((namespace, leader) -> {
            loads.merge(leader, 1, Integer::sum);
            leaderless.clear(namespace);
        });
        Map<String, Integer> shares = shares(situation.namespaces(), members, loads);
        ToIntFunction<PeerReport> room =
                member -> shares.getOrDefault(member.id(), 0) - loads.getOrDefault(member.id(), 0);

        BitSet take = new BitSet();
        BitSet deputy = new BitSet();
        leaderless.stream()
                .forEach(namespace -> taker(namespace, members, room).ifPresent(taker -> {
                    loads.merge(taker.id(), 1, Integer::sum);
                    take.set(namespace, taker.id().equals(self.id()));
                    deputy.set(namespace, deputy(namespace, members, taker).id().equals(self.id()));
                }));

        take.andNot(situation.wanted());
        if (self.leads().intersects(situation.wanted())) {
            BitSet wanted = (BitSet) situation.wanted().clone();
            wanted.and(self.leads());
            return new BalancePlan(shares, leaderless, take, deputy, wanted, wanted.cardinality());
        }
        List<PeerReport> lacking =
                members.stream().filter(member -> room.applyAsInt(member) > 0).toList();
        BitSet offers = new BitSet();
        self.leads().stream()
                .filter(namespace -> lacking.stream().anyMatch(member -> member.accepts(namespace)))
                .forEach(offers::set);
        int surplus =
                Math.min(-room.applyAsInt(self), lacking.stream().mapToInt(room).sum());
        return new BalancePlan(shares, leaderless, take, deputy, offers, Math.max(0, surplus));
    }

    /**
     * Chooses the member that should take a leaderless namespace: the first one below its share. If all those decline,
     * it is the least overloaded member, and a standby comes last.
     */
    private static Optional<PeerReport> taker(int namespace, List<PeerReport> members, ToIntFunction<PeerReport> room) {
        for (PeerReport member : members) {
            if (member.accepts(namespace) && room.applyAsInt(member) > 0) {
                return Optional.of(member);
            }
        }
        return members.stream()
                .filter(member -> member.accepts(namespace))
                .max(Comparator.comparing((PeerReport member) -> member.weight() > 0)
                        .thenComparingInt(room));
    }

    /**
     * Chooses the member that steps in first if the chosen one fails to take a namespace: the next that can compete, or
     * else the chosen one itself.
     */
    private static PeerReport deputy(int namespace, List<PeerReport> members, PeerReport taker) {
        int at = members.indexOf(taker);
        do {
            at = (at + 1) % members.size();
        } while (!members.get(at).accepts(namespace));
        return members.get(at);
    }

    /**
     * Each member gets its share by weight, rounded down. What remains goes first to members that already lead more
     * than that, so that no namespace moves for the sake of rounding.
     *
     * @param loads how many namespaces each member leads
     */
    private static Map<String, Integer> shares(int namespaces, List<PeerReport> members, Map<String, Integer> loads) {
        ToLongFunction<PeerReport> weight = weights(namespaces, members);
        long total = members.stream().mapToLong(weight).sum();
        ToLongFunction<PeerReport> fraction = member -> namespaces * weight.applyAsLong(member) % total;
        Map<String, Integer> shares = new TreeMap<>();
        members.forEach(member -> shares.put(member.id(), (int) (namespaces * weight.applyAsLong(member) / total)));
        List<PeerReport> roundedUp = members.stream()
                .filter(member -> fraction.applyAsLong(member) > 0)
                .sorted(Comparator.comparing((PeerReport member) ->
                                loads.getOrDefault(member.id(), 0) <= shares.getOrDefault(member.id(), 0))
                        .thenComparing(Comparator.comparingLong(fraction).reversed())
                        .thenComparing(PeerReport::id))
                .limit(members.stream().mapToLong(fraction).sum() / total)
                .toList();
        roundedUp.forEach(member -> shares.merge(member.id(), 1, Integer::sum));
        return shares;
    }

    /**
     * Returns the weight by which each member gets its share. A member that declines every namespace gets none, and
     * standbys count only if no other member can work.
     */
    private static ToLongFunction<PeerReport> weights(int namespaces, List<PeerReport> members) {
        ToLongFunction<PeerReport> able = member -> member.declines().cardinality() < namespaces ? 1 : 0;
        ToLongFunction<PeerReport> weighted = member -> able.applyAsLong(member) * member.weight();
        if (members.stream().mapToLong(weighted).sum() > 0) {
            return weighted;
        }
        return members.stream().mapToLong(able).sum() > 0 ? able : _ -> 1;
    }
}
