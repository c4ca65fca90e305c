// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.services.Membership;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets a standby, a member with weight 0, hand over to members outside its {@link BalancingGroup}, such as those with a
 * newer list of partitions. All groups share one list on Redis. A standby enters {@code standby ID}. A member with
 * weight reads the list while an outsider leads one of its namespaces, and enters {@code wants ID NAMESPACE...} if that
 * outsider is a standby. Not thread-safe.
 */
final class StandbyHandoverRequests {

    private static final String STANDBY = "standby ";
    private static final String WANTS = "wants ";

    /**
     * The most namespaces in one request, which keeps the entry on Redis short. The member asks for further ones when
     * it has got these.
     */
    private static final int MOST_NAMES = 1_000;

    private final Membership list;
    private final String self;
    private final boolean isStandby;
    private final Runnable changed;
    private BitSet asked = new BitSet();
    private boolean watching;

    StandbyHandoverRequests(Redlock engine, boolean isStandby, Runnable changed) {
        this.list = engine.membership().group("standbys");
        this.self = encode(engine.options().memberId());
        this.isStandby = isStandby;
        this.changed = changed;
        if (isStandby) {
            list.watch(changed);
            list.joinAs(STANDBY + self);
        }
    }

    /** Returns the namespaces that members with weight want from this standby. */
    BitSet wanted(List<String> namespaces) {
        Set<String> names = list.members().stream()
                .filter(entry -> isStandby && entry.startsWith(WANTS))
                .flatMap(entry -> Stream.of(entry.split(" ", -1)).skip(2))
                .collect(Collectors.toSet());
        BitSet wanted = new BitSet();
        for (int at = 0; !names.isEmpty() && at < namespaces.size(); at++) {
            wanted.set(at, names.contains(encode(namespaces.get(at))));
        }
        return wanted;
    }

    /**
     * Asks for the namespaces that standbys outside the group lead. A request lasts until another member leads, because
     * the standby would otherwise compete again.
     */
    void ask(GroupSnapshot situation, List<String> namespaces) {
        if (isStandby) {
            return;
        }
        Set<String> group = situation.members().stream().map(PeerReport::id).collect(Collectors.toSet());
        Map<Integer, String> leaders = situation.leaders();
        watch(!asked.isEmpty() || !group.containsAll(leaders.values()));
        Set<String> entries = list.members();
        BitSet next = new BitSet();
        IntStream.range(0, watching ? namespaces.size() : 0)
                .filter(situation.self()::accepts)
                .filter(at -> {
                    String leader = leaders.get(at);
                    return leader == null
                            ? asked.get(at)
                            : !group.contains(leader) && entries.contains(STANDBY + encode(leader));
                })
                .limit(MOST_NAMES)
                .forEach(next::set);
        if (next.isEmpty()) {
            list.leave();
        } else if (!next.equals(asked)) {
            list.joinAs(next.stream()
                    .mapToObj(at -> encode(namespaces.get(at)))
                    .collect(Collectors.joining(" ", WANTS + self + " ", "")));
        }
        asked = next;
    }

    private void watch(boolean wanted) {
        if (wanted && !watching) {
            list.watch(changed);
        } else if (!wanted && watching) {
            list.unwatch(changed);
        }
        watching = wanted;
    }

    void leave() {
        list.unwatch(changed);
        list.leave();
    }

    private static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}
