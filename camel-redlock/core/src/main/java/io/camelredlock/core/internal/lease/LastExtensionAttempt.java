// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Vote;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The engine's latest try to extend a lease. When the lease expires, this tells an operator whether the JVM or Redis
 * was late: a running engine tries again and again, and a paused one leaves a gap. Immutable.
 *
 * @param beganNanos when the try began
 * @param gapNanos how long after the try before, or after the grant, it began
 * @param votes the answers to the latest try that every node has answered or let time out; null if there is none
 * @param answeredNanos when the last of those answers arrived
 */
record LastExtensionAttempt(
        long beganNanos, long gapNanos, @Nullable Votes votes, long answeredNanos) {

    private static final String PAUSED = ", so this JVM was probably paused or short of CPU";

    /** The first try, or the one after {@code before}. */
    static LastExtensionAttempt begin(@Nullable LastExtensionAttempt before, long grantedNanos, long nowNanos) {
        return before == null
                ? new LastExtensionAttempt(nowNanos, nowNanos - grantedNanos, null, 0)
                : new LastExtensionAttempt(nowNanos, nowNanos - before.beganNanos, before.votes, before.answeredNanos);
    }

    LastExtensionAttempt answered(Votes answers, long nowNanos) {
        return new LastExtensionAttempt(beganNanos, gapNanos, answers, nowNanos);
    }

    /** A running engine begins a try at least every {@code usualNanos}. */
    static String describe(@Nullable LastExtensionAttempt last, long grantedNanos, long usualNanos, long nowNanos) {
        if (last == null) {
            long age = nowNanos - grantedNanos;
            return "The engine has not tried to extend the lease since it was granted " + millis(age) + " ago"
                    + (age > usualNanos ? PAUSED : "");
        }
        long age = nowNanos - last.beganNanos;
        String when = "The engine last tried " + millis(age) + " ago, after an interval of " + millis(last.gapNanos);
        return when + (Math.max(age, last.gapNanos) > usualNanos ? PAUSED : "") + ". " + last.answers(nowNanos);
    }

    private String answers(long nowNanos) {
        return votes == null
                ? "It was still waiting for the nodes"
                : "The last answers, " + millis(nowNanos - answeredNanos) + " ago: "
                        + votes.list().stream().map(Vote::toString).collect(Collectors.joining("; "));
    }

    private static String millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
    }
}
