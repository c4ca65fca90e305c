// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Notices a scheduler that calls a job's task several times in one firing, as for each tenant. The first call takes the
 * tick, so the others would do nothing, in silence. Thread-safe.
 *
 * <p>Two calls with the same tick prove nothing: a late firing, a backlog, a second {@code @Scheduled} or a step of the
 * clock gives those too. So each firing that falls due earns one call, however late that comes. A call is a second one
 * only if nothing has earned it, and if it closely follows one that was earned. The latter spares an application that
 * runs Spring's task by hand.
 */
final class SecondCallDetector {

    /** How long a loop over the tenants may take between two calls. */
    private static final Duration IN_TURN = Duration.ofSeconds(1);

    /** How far apart calls on several threads may begin. */
    private static final Duration AT_ONCE = Duration.ofMillis(100);

    private final DueFirings due;
    private final Duration fixedDelay;
    private Moment counted;
    private long earned;
    private @Nullable Call last;

    /** The latest call that belongs to a firing. {@code end} is null while it runs. */
    private record Call(
            Thread thread, Moment start, @Nullable Moment end) {

        boolean isFollowedBy(Thread caller, Moment now) {
            return (thread.equals(caller) && end != null)
                    ? now.since(end).compareTo(IN_TURN) < 0
                    : now.since(start).compareTo(AT_ONCE) < 0;
        }
    }

    /**
     * @param scheduled a moment before Spring has scheduled the tasks
     * @param fixedDelay the pause that the scheduler makes after each call, or zero if it makes none
     */
    SecondCallDetector(Moment scheduled, DueFirings due, Duration fixedDelay) {
        this.counted = scheduled;
        this.due = due;
        this.fixedDelay = fixedDelay;
    }

    /** Records that a call begins, and returns false if its firing has had one. Otherwise call {@link #leave}. */
    synchronized boolean enter(Thread caller, Moment now) {
        earn(now);
        boolean isEarned = earned > 0;
        boolean isSecond = !isEarned && last != null && last.isFollowedBy(caller, now);
        if (isEarned) {
            earned--;
            last = new Call(caller, now, null);
        } else if (isSecond && last != null && last.end() != null) {
            last = new Call(caller, now, now);
        }
        return !isSecond;
    }

    /** A fixed delay has no backlog, and the time of a call earns nothing. */
    private void earn(Moment now) {
        if (fixedDelay.isZero()) {
            if (!now.since(counted).isNegative()) { // Another thread may have read the clock later, and come first.
                earned += due.between(counted, now);
                counted = now;
            }
        } else if (last == null
                || now.since(last.end() == null ? last.start() : last.end()).compareTo(fixedDelay.dividedBy(2)) >= 0) {
            earned++;
        }
    }

    synchronized void leave(Thread caller, Moment now) {
        if (last != null && last.end() == null && last.thread().equals(caller)) {
            last = new Call(caller, last.start(), now);
        }
    }

    /** Allows one more call: the retry of one that has thrown, or one that the job itself has queued. */
    synchronized void allowExtraCall() {
        earned++;
    }
}
