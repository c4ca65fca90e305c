// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Scheduler;
import io.camelredlock.core.internal.round.Cluster;
import io.camelredlock.core.internal.time.InlineSerialExecutor;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a lease does next by itself: of all that is scheduled, whatever is due first. Confined to the {@link InlineSerialExecutor} of the lease.
 *
 * <p>Due times of all leases of an engine are aligned, so that their rounds travel in the same batches: the number of round
 * trips does not grow with the number of leases.
 */
public final class ExtensionTimer {

    private final Cluster cluster;
    private final InlineSerialExecutor serial;

    private Scheduler.@Nullable Timer timer;
    private long dueNanos;

    ExtensionTimer(Cluster cluster, InlineSerialExecutor serial) {
        this.cluster = cluster;
        this.serial = serial;
    }

    /** Runs the step after the delay, unless another one is due before that. */
    void schedule(Duration delay, Runnable step) {
        long pause = cluster.aligned(delay);
        long due = cluster.nowNotAhead() + pause;
        if (timer == null || dueNanos - due > 0) {
            cancel();
            dueNanos = due;
            timer = cluster.afterNanos(pause, () -> serial.run(() -> run(step)));
        }
    }

    private void run(Runnable step) {
        timer = null;
        step.run();
    }

    void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /** The time until the next extension: {@code extendPeriod}, less for a short ttl or a lease that its mandate cut short. */
    Duration period(Duration asked, Duration left) {
        RedlockOptions options = cluster.options();
        long period = (long) (options.extendPeriod().toNanos()
                * Math.min(1, (double) asked.toMillis() / options.ttl().toMillis()));
        long missing = Math.max(0, Math.min(asked.toNanos(), options.ttl().toNanos()) - left.toNanos() - period / 2);
        return Duration.ofNanos(Math.max(period / 10, period - missing));
    }
}
