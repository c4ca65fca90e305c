// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.integration.LeaseWatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the work under one {@link Hold} while its lease is <i>in doubt</i>: an outage has outlasted the
 * deadline, and Redis may yet show that nobody else has held the lock. Work pauses where a loss would fail it.
 * Thread-safe.
 *
 * <pre>
 * the doubt ends in a loss                            if
 * after 30 s                                          no row below applies
 * when an outage would hold the item back no longer   its source would forget it, and no transaction, call or other
 *                                                     exchange pauses under the same lease
 * at once                                             a stop of the route has timed out
 * </pre>
 */
public final class Doubt {

    /** How often a pause looks at its limits. No event tells that a stop has timed out. */
    public static final Duration LOOK = Duration.ofMillis(100);

    /** Pauses exchanges in the way in which the step that has taken the lease waits. */
    public interface Pause {
        /**
         * Waits until one of the doubts is over. The caller must then check all its leases again.
         *
         * @param keepsThread whether the caller needs this thread, even if it is an event loop
         * @return true if the pause is over; false if it has freed the thread, and runs {@code rest} later on another
         */
        boolean await(List<Use> inDoubt, Exchange exchange, boolean keepsThread, Runnable rest);
    }

    private final Lease lease;
    private final LeaseWatch watch;
    private final Pause pause;

    /** How many pauses and loans need the usual limit. */
    private final AtomicInteger limits = new AtomicInteger();

    public Doubt(Lease lease, Pause pause) {
        this.lease = lease;
        this.watch = LeaseWatch.of(lease);
        this.pause = pause;
    }

    /** Pauses the exchange as {@link Pause#await} says. The list must not be empty. */
    public static boolean pause(List<Use> inDoubt, Exchange exchange, boolean keepsThread, Runnable rest) {
        return inDoubt.getLast().hold().doubt().pause.await(inDoubt, exchange, keepsThread, rest);
    }

    /** Lets a doubt outlast its usual limit, because a loss would cost an item. The item's pause bounds it. */
    public void prolong() {
        watch.prolongDoubtWhile(() -> limits.get() == 0);
    }

    /** Keeps the usual limit until {@link #endLimit}, although an item has prolonged the doubt. */
    public void beginLimit() {
        limits.incrementAndGet();
    }

    public void endLimit() {
        limits.decrementAndGet();
    }

    /** Blocks a commit until the lease is valid or has ended. */
    void awaitEnd(@Nullable Route route) {
        beginLimit();
        try {
            while (watch.awaitPhase(LOOK) == LeaseWatch.Phase.IN_DOUBT) {
                if (route != null && RouteStopState.hasTimedOut(route)) {
                    watch.endDoubt();
                }
            }
        } finally {
            endLimit();
        }
    }

    /** Returns the failure of a request that would enter the lease, and whose timeout the doubt has outlasted. */
    public QuorumUnreachableException refusal() {
        return new QuorumUnreachableException(
                "Lock " + SafeText.line(lease.resources()) + " cannot be entered, because Redis has not confirmed in"
                        + " time that this member still holds it",
                List.of());
    }
}
