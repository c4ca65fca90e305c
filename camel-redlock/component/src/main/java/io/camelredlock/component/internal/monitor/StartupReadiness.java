// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices when a new engine could first be granted a free lock. With {@code healthCheckMode=startup}, the health check
 * reports DOWN until then, so that the load balancer sends the member no requests that would only wait or fail.
 * Thread-safe.
 */
final class StartupReadiness {

    /**
     * After this time a quorum suffices, so that recurring waits hold no member back. It is longer than the first
     * takeover wait with the default options or the preset, which is at most about 100 s.
     */
    private static final Duration QUORUM_SUFFICES = Duration.ofMinutes(2);

    private final Redlock redlock;
    private final Duration limit;
    private final LongSupplier nanos;
    private final long openedNanos;
    private volatile boolean isOver;

    /** After the limit, unless that is zero, the member counts as started even without Redis. */
    StartupReadiness(Redlock redlock, Duration limit, LongSupplier nanos) {
        this.redlock = redlock;
        this.limit = limit;
        this.nanos = nanos;
        this.openedNanos = nanos.getAsLong();
    }

    /**
     * Whether the member has started. Once this has returned true, it always does. A timer calls it too, because an
     * outage may begin before the first probe.
     */
    boolean isOver() {
        if (!isOver && (hasWaitedEnough() || couldGetLock())) {
            isOver = true;
        }
        return isOver;
    }

    private boolean hasWaitedEnough() {
        Duration age = Duration.ofNanos(nanos.getAsLong() - openedNanos);
        return (!limit.isZero() && age.compareTo(limit) >= 0)
                || (age.compareTo(QUORUM_SUFFICES) >= 0 && redlock.hasQuorum());
    }

    /** Continues the sentence which says that the member turns UP when it can get a lock. */
    String describeLimit() {
        return limit.isZero() ? "" : ", or " + limit.toSeconds() + " s after its start";
    }

    /**
     * Whether a free lock would be granted now. The engine reports no takeover wait while it lacks a quorum, so the
     * quorum must exist both before and after we ask for that wait.
     */
    private boolean couldGetLock() {
        return redlock.hasQuorum()
                && redlock.takeoverDelay().filter(StartupReadiness::holdsBack).isEmpty()
                && redlock.hasQuorum();
    }

    /**
     * Whether this takeover wait keeps the member from being ready. One that never ends does not, because the member is
     * then as ready as it will get.
     */
    private static boolean holdsBack(TakeoverDelay wait) {
        return wait.everyLock()
                && wait.cause() != TakeoverCause.STRICT
                && wait.cause() != TakeoverCause.UNCHECKED_SERVER;
    }
}
