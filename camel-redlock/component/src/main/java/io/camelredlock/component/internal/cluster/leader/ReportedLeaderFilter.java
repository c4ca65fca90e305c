// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.cluster.balance.TakeoverWaitForecast;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Hides the winner of an election from reports until it really leads. The winner holds the keys throughout a takeover
 * wait, and the nodes do not say whether it still waits. So this member goes by the wait that it sees itself. Where
 * every new leader has to wait, it names a holder once it has seen that holder for the length of that wait.
 * Thread-safe.
 */
public final class ReportedLeaderFilter {

    private record Sighting(String holder, long sinceNanos) {}

    private final AtomicReference<Sighting> seen = new AtomicReference<>(new Sighting("", 0));
    private final AtomicBoolean hasHidden = new AtomicBoolean();
    private volatile String lastNamed = "";

    /**
     * Records who holds the leadership's keys now, and returns that member unless it still has to sit out a takeover
     * wait.
     */
    public Optional<String> of(Optional<String> holder, Redlock engine) {
        String id = holder.orElse("");
        long now = engine.ticker().nanos();
        Sighting sighting = seen.updateAndGet(last -> last.holder().equals(id) ? last : new Sighting(id, now));
        if (holder.isEmpty()) {
            lastNamed = "";
        } else if (!mustWait(id, engine) && hasOutlastedPermanentWait(sighting, now, engine)) {
            lastNamed = id;
        } else {
            hasHidden.set(true);
            return Optional.empty();
        }
        return holder;
    }

    /**
     * Returns whether a waiting holder was hidden since the last call, and forgets that. The caller must then look
     * again, because no event tells a follower that the wait has ended.
     */
    public boolean takeRequestToLookAgain() {
        return hasHidden.getAndSet(false);
    }

    private static boolean hasOutlastedPermanentWait(Sighting sighting, long nowNanos, Redlock engine) {
        return Math.max(0, nowNanos - sighting.sinceNanos())
                >= TakeoverWaitForecast.permanentWait(engine).toNanos();
    }

    /**
     * Whether this holder is probably still in its takeover wait. A leader that we have named before may keep its term
     * in spite of such a wait if there are several nodes. A member that waits for a roll call holds no keys.
     */
    private boolean mustWait(String holder, Redlock engine) {
        return TakeoverWaitForecast.mustWait(engine)
                && engine.takeoverDelay()
                        .filter(wait -> wait.cause() == TakeoverCause.ROLL_CALL)
                        .isEmpty()
                && (!holder.equals(lastNamed) || engine.nodes().size() == 1);
    }
}
