// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.UnawaitedWork;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.camel.Route;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.support.ScheduledPollEndpoint;
import org.jspecify.annotations.Nullable;

/** Decides how long a {@code LeaderConsumer} waits before it starts a delegate. All results are milliseconds. */
final class StartDelay {

    private static final long MARGIN_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;

    /** For how long after its start the application counts as still starting. */
    private static final Duration STARTING = Duration.ofMillis(1_250);

    private final MasterEndpoint master;
    private @Nullable Long upSinceNanos;
    private volatile boolean isPastStart;

    StartDelay(MasterEndpoint master) {
        this.master = master;
    }

    /** One thread calls this often. It notes for how long both the route and its context have been up. */
    void follow(long nowNanos) {
        Long since = upSinceNanos;
        boolean isUp = master.getCamelContext().isStarted();
        isPastStart = isUp && since != null && nowNanos - since >= STARTING.toNanos();
        upSinceNanos = !isUp ? null : since != null ? since : Long.valueOf(nowNanos);
    }

    /**
     * None after an orderly hand-over. The margin stays while the application may still be starting, for work that no
     * drain waits for, and for a schedule.
     */
    long beforeFirstAttempt(@Nullable Route route, BooleanSupplier mayStartAtOnce) {
        boolean isAtOnce = isPastStart
                && mayStartAtOnce.getAsBoolean()
                && !followsCalendar()
                && (route == null || !UnawaitedWork.isShownBy(route));
        return isAtOnce ? 0 : MARGIN_MILLIS;
    }

    /**
     * Quartz fires a new trigger for the whole of the present second, and the clocks of two members differ. So a
     * schedule that started at once would repeat the last firing of the earlier leader.
     */
    private boolean followsCalendar() {
        return EndpointInspector.isOf(master, "quartz", "cron")
                || (EndpointInspector.sourceOf(master) instanceof ScheduledPollEndpoint poller
                        && poller.getScheduler() != null
                        && !"none".equals(poller.getScheduler()));
    }

    /** The component's backOffDelay, doubled with each further failure up to a limit. */
    long afterFailures(int failures) {
        long first = Math.max(1, master.getComponent().getBackOffDelay());
        return Math.max(first, (long) Math.min(LONGEST_PAUSE_MILLIS, first * Math.pow(2, failures - 1)));
    }
}
