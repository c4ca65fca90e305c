// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when one member steps in for a namespace that has no leader. The <i>taker</i>, whom the {@link BalancePlan}
 * has chosen for it, competes at once. The others watch the election after a quarter of a ttl, and compete after half a
 * ttl.
 *
 * <p>That time does not run while nobody can act. Without a quorum it stands still, or the first member to return would
 * take everything. It also does during a roll call, in which no taker can get its keys. When a takeover wait begins,
 * the members first <i>gather</i>: for a quarter of a ttl nobody takes anything, so that each learns who is back, and
 * so its share. That costs nothing, because the wait ends at the same time whenever a member asks. A taker leads only
 * after the wait, so the others step in later by the length of that wait. Only the <i>deputy</i>, who is next in line,
 * does not, so it replaces a failed taker as early as without a wait.
 *
 * <p>The caller supplies the time. Not thread-safe.
 */
final class Vacancies {

    /** Since when a namespace has had no leader, and the takeover wait that its taker faced then. */
    private record Vacancy(long sinceNanos, long waitNanos) {}

    private final long ttlNanos;
    private final Map<Integer, Vacancy> all = new HashMap<>();
    private BitSet overdue = new BitSet();
    private boolean canAct = true;
    private boolean wasConnected;
    private boolean hadOutage;
    private boolean gathers;
    private boolean isWaitShared;
    private long gatheringEndNanos;
    private long waitNanos;

    Vacancies(Duration ttl) {
        this.ttlNanos = ttl.toNanos();
    }

    /** Notes whether this member reaches a quorum, and the wait with which a leadership would begin now. */
    void noteNodes(boolean reachesQuorum, Optional<TakeoverDelay> delay, long nowNanos) {
        wasConnected |= reachesQuorum;
        hadOutage = reachesQuorum ? hadOutage && delay.isPresent() : wasConnected;
        // Some waits apply only to a lease that was not released. After an outage that is every lease, and otherwise
        // hardly any.
        Optional<TakeoverDelay> wait =
                delay.filter(known -> known.everyLock() || hadOutage || TakeoverWaitForecast.isPermanent(known));
        boolean isShared = reachesQuorum
                && wait.filter(known -> !TakeoverWaitForecast.isPermanent(known))
                        .isPresent();
        if (isShared && !isWaitShared) {
            gatheringEndNanos = nowNanos + ttlNanos / 4;
        }
        canAct = reachesQuorum
                && delay.filter(known -> known.cause() == TakeoverCause.ROLL_CALL)
                        .isEmpty();
        isWaitShared = isShared;
        waitNanos = wait.map(known -> known.remaining().toNanos()).orElse(0L);
        // Gathering must end early enough for the chosen members to take their keys before the takeover wait ends.
        gathers = isShared && nowNanos - gatheringEndNanos < 0 && waitNanos > ttlNanos / 4;
    }

    /** Whether the members are still coming back, so that nobody should take a namespace yet. */
    boolean gathers() {
        return gathers;
    }

    /** Notes which namespaces have no leader now, and which of them have had none for too long. */
    void notePlan(BalancePlan plan, BitSet givenUp, long nowNanos) {
        all.keySet().removeIf(namespace -> !plan.leaderless().get(namespace));
        if (!canAct || gathers) {
            all.clear();
        } else {
            plan.leaderless().stream()
                    .forEach(namespace -> all.computeIfAbsent(namespace, _ -> new Vacancy(nowNanos, waitNanos)));
        }
        overdue = vacantFor(ttlNanos / 2, plan, givenUp, nowNanos);
    }

    /**
     * Returns the namespaces for which this member competes whoever their taker is. It goes on until they have a
     * leader.
     */
    BitSet overdue() {
        return overdue;
    }

    /**
     * Returns the namespaces whose holder this member finds out itself, in time to see one outside the group. Call
     * {@link #notePlan} first.
     */
    BitSet suspect(BalancePlan plan, BitSet givenUp, long nowNanos) {
        return vacantFor(ttlNanos / 4, plan, givenUp, nowNanos);
    }

    private BitSet vacantFor(long nanos, BalancePlan plan, BitSet givenUp, long nowNanos) {
        BitSet found = new BitSet();
        all.forEach((namespace, vacancy) -> {
            boolean isBystander = !plan.take().get(namespace)
                    && !plan.deputy().get(namespace)
                    && !givenUp.get(namespace)
                    && !overdue.get(namespace);
            found.set(namespace, nowNanos - vacancy.sinceNanos() >= nanos + (isBystander ? vacancy.waitNanos() : 0));
        });
        return found;
    }
}
