// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Decides when one member acts on its {@link Plan}. The caller supplies the time. Not thread-safe. */
final class Planner {

    /**
     * The member's next step.
     *
     * @param compete the namespaces that it keeps or competes for
     * @param stuck whether it keeps its surplus, because nobody took what it gave up
     */
    record Step(Map<String, Integer> shares, BitSet compete, BitSet giveUp, boolean stuck) {}

    /** One failed move may only mean that the taker heard of it late. */
    private static final int MOVE_ATTEMPTS = 2;

    private final long ttlNanos;
    private final Map<Integer, Long> leaderlessSince = new HashMap<>();
    private final Set<Integer> oldestFirst = new LinkedHashSet<>();
    private final BitSet moving = new BitSet();
    private List<Peer> group = List.of();
    private long calmSince;
    private int failedMoves;

    Planner(Duration ttl) {
        this.ttlNanos = ttl.toNanos();
    }

    /** Idle namespaces move before those for which {@code isBusy} holds. */
    Step next(Situation situation, IntPredicate isBusy, long nowNanos) {
        noteChanges(situation, nowNanos);
        Plan plan = Plan.of(situation);
        BitSet overdue = overdue(plan.leaderless(), nowNanos);
        moving.stream()
                .filter(namespace -> !plan.leaderless().get(namespace)
                        && !situation.draining().get(namespace))
                .boxed()
                .toList()
                .forEach(moving::clear);
        if (moving.intersects(overdue)) {
            failedMoves++;
            moving.clear();
        }
        boolean stuck = failedMoves >= MOVE_ATTEMPTS;

        BitSet giveUp = new BitSet();
        if (!stuck && plan.surplus() > 0 && nowNanos - calmSince >= ttlNanos) {
            // The oldest go first, so that a namespace from which another member has just resigned stays here.
            oldestFirst.stream()
                    .filter(plan.offers()::get)
                    .sorted(Comparator.comparing(isBusy::test))
                    .limit(plan.surplus())
                    .forEach(giveUp::set);
            moving.or(giveUp);
        }
        BitSet compete = new BitSet();
        List.of(situation.self().leads(), plan.take(), overdue).forEach(compete::or);
        compete.andNot(giveUp);
        return new Step(plan.shares(), compete, giveUp, stuck);
    }

    /** A change of the group or a gain postpones all moves, so that members that start together cause one wave. */
    private void noteChanges(Situation situation, long nowNanos) {
        List<Peer> terms = situation.members().stream().map(Peer::terms).toList();
        if (!terms.equals(group)) {
            group = terms;
            calmSince = nowNanos;
            failedMoves = 0;
            moving.clear();
        }
        BitSet leads = situation.self().leads();
        oldestFirst.removeIf(namespace -> !leads.get(namespace));
        if (oldestFirst.addAll(leads.stream().boxed().toList())) {
            calmSince = nowNanos;
        }
    }

    /** The namespaces whose taker has had half a ttl. Every member competes for them. */
    private BitSet overdue(BitSet leaderless, long nowNanos) {
        leaderlessSince.keySet().removeIf(namespace -> !leaderless.get(namespace));
        BitSet overdue = new BitSet();
        leaderless.stream()
                .filter(namespace ->
                        nowNanos - leaderlessSince.computeIfAbsent(namespace, first -> nowNanos) >= ttlNanos / 2)
                .forEach(overdue::set);
        return overdue;
    }
}
