// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.core.TakeoverDelay;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Decides when one member acts on its {@link BalancePlan}. Each move interrupts the work of a namespace, so the member
 * waits until the group has been calm, limits the moves that run at once, and stops when nobody takes what it gives up.
 * The caller supplies the time. Not thread-safe.
 */
final class MovePlanner {

    /**
     * The member's next step.
     *
     * @param compete the namespaces that it keeps or competes for
     * @param giveUp the namespaces that should be moving now
     * @param watch the namespaces whose holder it must find out itself
     * @param surplus how many namespaces it should hand over in all
     * @param stuck whether it keeps its surplus, because nobody took what it gave up
     */
    record Step(Map<String, Integer> shares, BitSet compete, BitSet giveUp, BitSet watch, int surplus, boolean stuck) {}

    /**
     * The number of failed moves after which a member keeps its surplus. A single failure may only mean that the other
     * member heard of the move late.
     */
    private static final int MOVE_ATTEMPTS = 2;

    /**
     * A member moves an eighth of the namespaces at once, or this many if that is more. A larger burst of moves would
     * delay extensions.
     */
    private static final int MOVES_AT_ONCE = 16;

    private final long ttlNanos;
    private final Vacancies vacancies;
    private final Set<Integer> oldestFirst = new LinkedHashSet<>();
    private final BitSet moving = new BitSet();
    private List<PeerReport> group = List.of();
    private long calmSince;
    private int failedMoves;
    private boolean wasWanted;

    MovePlanner(Duration ttl) {
        this.ttlNanos = ttl.toNanos();
        this.vacancies = new Vacancies(ttl);
    }

    /** Notes whether this member reaches a quorum, and the takeover wait with which a leadership would begin now. */
    void noteNodes(boolean hasQuorum, Optional<TakeoverDelay> wait, long nowNanos) {
        vacancies.noteNodes(hasQuorum, wait, nowNanos);
    }

    Step next(GroupSnapshot situation, IntFunction<MoveReadiness> readiness, long nowNanos) {
        noteChanges(situation, nowNanos);
        BalancePlan plan = BalancePlan.of(situation);
        vacancies.notePlan(plan, moving, nowNanos);
        BitSet overdue = vacancies.overdue();
        BitSet underWay = (BitSet) plan.leaderless().clone();
        underWay.or(situation.draining());
        // A move that advanced while the snapshot was taken still counts as led, and must not also use up room.
        underWay.andNot(situation.self().leads());
        moving.and(underWay);
        if (moving.intersects(overdue)) {
            failedMoves++;
            moving.clear();
        }
        boolean stuck = failedMoves >= MOVE_ATTEMPTS;
        int room = Math.max(MOVES_AT_ONCE, situation.namespaces() / 8) - moving.cardinality();
        MoveReadiness leastReady =
                !stuck && nowNanos - calmSince >= ttlNanos ? MoveReadiness.BUSY : MoveReadiness.MOVING;
        BitSet giveUp = choose(Math.min(room, plan.surplus()), plan.offers(), readiness, leastReady);
        moving.or(giveUp);
        BitSet compete = new BitSet();
        List.of(situation.self().leads(), vacancies.gathers() ? new BitSet() : plan.take(), overdue)
                .forEach(compete::or);
        compete.andNot(giveUp);
        BitSet watch = vacancies.suspect(plan, moving, nowNanos);
        watch.or(moving);
        situation.observed().keySet().forEach(watch::set);
        return new Step(plan.shares(), compete, giveUp, watch, plan.surplus(), stuck);
    }

    /** Begins no move until the group has been calm for one more ttl. */
    void postpone(long nowNanos) {
        calmSince = nowNanos;
    }

    /**
     * Chooses the namespaces to hand over. Among equally ready ones the oldest go first, so that one from which another
     * member has just resigned stays here.
     */
    private BitSet choose(int count, BitSet offers, IntFunction<MoveReadiness> readiness, MoveReadiness leastReady) {
        BitSet chosen = new BitSet();
        if (count > 0) {
            oldestFirst.stream()
                    .filter(offers::get)
                    .map(namespace -> Map.entry(namespace, readiness.apply(namespace)))
                    .filter(offer -> offer.getValue().compareTo(leastReady) <= 0)
                    .sorted(Map.Entry.comparingByValue())
                    .limit(count)
                    .forEach(offer -> chosen.set(offer.getKey()));
        }
        return chosen;
    }

    /**
     * Postpones all moves after a change of the group or a gain, so that members which start together cause one wave of
     * moves.
     */
    private void noteChanges(GroupSnapshot situation, long nowNanos) {
        List<PeerReport> membersWithoutLeads =
                situation.members().stream().map(PeerReport::withoutLeads).toList();
        boolean isNewRequest = !wasWanted && !situation.wanted().isEmpty();
        wasWanted = !situation.wanted().isEmpty();
        if (!membersWithoutLeads.equals(group) || isNewRequest) {
            group = membersWithoutLeads;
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
}
