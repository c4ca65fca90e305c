// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.config.OptionRules;
import io.camelredlock.core.internal.time.ResettableTimer;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the engine extends a lease by itself, and to which ttl (S-L3). The extensions of all leases fall due on
 * multiples of one interval, the <i>grid</i>, so that more leases need no more round trips. Confined to the serial
 * executor of the lease.
 */
final class ExtensionSchedule {

    /**
     * The longest delay of an extension that is brought forward. A lock that is held only briefly is released within
     * this time, and so costs no extra round.
     */
    private static final long SOON_NANOS = Duration.ofMillis(20).toNanos();

    /** How often the log names the worker of a long hold. */
    private static final long REPORT_NANOS = Duration.ofMinutes(5).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(ExtensionSchedule.class);

    private final Timers timers;
    private final RedlockOptions options;
    private final LeaseState lease;
    private final ResettableTimer next;
    private boolean automatic;
    private long holdUntil;
    private boolean hasWarned;
    private long lastLook;
    private long lastReport;

    /** Set if only the time without work counts towards {@code maxHold}. */
    private volatile @Nullable Supplier<Optional<String>> worker;

    ExtensionSchedule(Timers timers, RedlockOptions options, LeaseState lease) {
        this.timers = timers;
        this.options = options;
        this.lease = lease;
        this.next = new ResettableTimer(timers, lease.serial());
    }

    void restart(boolean autoExtend, Duration maxHold) {
        automatic = autoExtend;
        lastLook = timers.nowNotAhead();
        lastReport = lastLook;
        holdUntil = lastLook + maxHold.toNanos();
        next.cancel();
    }

    void watchWork(Supplier<Optional<String>> present) {
        worker = present;
    }

    boolean isAutomatic() {
        return automatic;
    }

    /**
     * Schedules the next extension after {@code extendPeriod}. It comes sooner if the ttl is short, or if the lease is
     * cut short because the Sentinels or cluster nodes were last asked long ago.
     */
    void afterPeriod(Runnable step) {
        if (automatic) {
            long ttl = options.ttl().toNanos();
            long asked = Math.min(ttl, lease.validity().ttl().toNanos());
            long period = (long) (options.extendPeriod().toNanos() * ((double) asked / ttl));
            long missing = Math.max(0, asked - lease.leftOnNodes().toNanos() - period / 2);
            // An attempt that waits must soon notice that the earlier holder has resumed and released (S-J3).
            long longest =
                    lease.hasStarted() ? period : 2 * options.nodeTimeout().toNanos();
            after(Math.min(longest, Math.max(period / 10, period - missing)), step);
        }
    }

    /** For a round whose repeat helps only after an event, which then brings it forward. */
    void afterNormalPause(Runnable step) {
        if (automatic) {
            after(options.extendPeriod().toNanos(), step);
        }
    }

    void afterFailure(Runnable step) {
        if (automatic) {
            long pause = options.nodeTimeout().toNanos() / 4;
            after(pause + timers.jitter(pause), step);
        }
    }

    void soon(Runnable step) {
        after(Math.min(grid(), SOON_NANOS), step);
    }

    /** Schedules the step unless another one is due earlier. */
    void after(long delayNanos, Runnable step) {
        if (!lease.hasEnded()) {
            next.setIfSooner(timers.aligned(delayNanos, grid()), step);
        }
    }

    private long grid() {
        return options.extendPeriod().toNanos() / 10;
    }

    void cancel() {
        next.cancel();
    }

    /**
     * The ttl for the engine's own rounds. An automatic extension asks for at least the requested ttl, within {@code
     * maxHold}. Any other round asks for the time that is left, so that healing does not prolong the lease.
     */
    Duration ttl() {
        Duration left = lease.leftOnNodes();
        if (!automatic) {
            return left;
        }
        long ttl = lease.request().ttl().toNanos();
        if (lookAtWork()) {
            lease.holdEndsAt(OptionalLong.empty());
            return Duration.ofNanos(Math.max(ttl, left.toNanos()));
        }
        long allowed =
                holdUntil - timers.nowNotAhead() + lease.validity().drift().toNanos();
        lease.holdEndsAt(allowed <= ttl ? OptionalLong.of(holdUntil) : OptionalLong.empty());
        warnBeforeMaxHold(allowed);
        return Duration.ofNanos(Math.min(Math.max(ttl, left.toNanos()), allowed));
    }

    /** Returns what is left of {@code maxHold}, which has no end while watched work runs. */
    long holdLeftNanos() {
        return lookAtWork() ? LeaseRequest.FOREVER.toNanos() : holdUntil - timers.nowNotAhead();
    }

    /**
     * Returns whether watched work runs. If so, the time since the last extension does not count towards {@code
     * maxHold}.
     */
    private boolean lookAtWork() {
        Supplier<Optional<String>> watched = worker;
        Optional<String> present = watched == null ? Optional.empty() : watched.get();
        long now = timers.nowNotAhead();
        holdUntil += present.isPresent() ? now - lastLook : 0;
        lastLook = now;
        if (present.isPresent()
                && now - lastReport
                        >= Math.min(REPORT_NANOS, lease.request().maxHold().toNanos())) {
            lastReport = now;
            LOG.warn(
                    "The lease on {} has been held for {} s by {}, and lasts as long as that work. If the work hangs, end"
                            + " it or free the lock. Set maxHold to limit the hold, which also ends this warning.",
                    lease.request().resources(),
                    lease.age().toSeconds(),
                    present.get());
        }
        return present.isPresent();
    }

    /**
     * Warns when a fifth of {@code maxHold} is left, or at the first extension that {@code maxHold} shortens if that is
     * sooner.
     */
    private void warnBeforeMaxHold(long leftNanos) {
        LeaseRequest request = lease.request();
        if (!hasWarned
                && leftNanos
                        <= Math.max(
                                request.maxHold().toNanos() / 5, request.ttl().toNanos())) {
            hasWarned = true;
            LOG.warn(
                    worker == null
                            ? "The lease on {} will end in {} ms, when it has been held for maxHold ({} ms), even if its work"
                                    + " is still running. If the work needs longer, raise the option maxHold."
                            : "The lease on {} will end in {} ms, when it has been held without running work for maxHold ({}"
                                    + " ms), as in a queue that nobody reads. If its work begins later than that, raise the option maxHold.",
                    request.resources(),
                    Math.max(0, holdUntil - timers.nowNotAhead()) / 1_000_000,
                    request.maxHold().toMillis());
        }
    }

    /** Returns the ttl to request so that the lease's remaining time grows by this much. */
    Duration ttlAdding(Duration added) {
        OptionRules.atLeast("added", added, Duration.ofMillis(1));
        OptionRules.atMost("added", added, "maxTtl", options.maxTtl());
        return added.plusNanos(lease.remainingNanos()).plus(lease.validity().drift());
    }
}
