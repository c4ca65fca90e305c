// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.admin.monitor.SafeText;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Why an engine grants no lock at present: too few nodes can be used, or a takeover wait is running.
 * {@link WaitingRoom} tells this apart from a lock that is merely taken, because only an outage lets an exchange wait
 * beyond its timeout.
 *
 * @param takeoverWait the rest of the takeover wait; zero if Redis is unreachable
 */
record Outage(String reason, Duration takeoverWait, List<Vote> votes) {

    /**
     * The causes of a takeover wait that do not count as an outage. They may never pass, so each acquisition has to sit
     * out a wait of its own.
     */
    private static final Set<TakeoverCause> LASTING_CAUSES =
            Set.of(TakeoverCause.STRICT, TakeoverCause.UNCHECKED_SERVER, TakeoverCause.EVICTION);

    /** Returns the outage that the engine knows of now, if any. It sends nothing. */
    static Optional<Outage> of(Redlock redlock) {
        if (!redlock.hasQuorum()) {
            return Optional.of(
                    new Outage("Too few nodes can be used: " + redlock.nodeConditions(), Duration.ZERO, List.of()));
        }
        return redlock.takeoverDelay()
                .filter(due -> due.everyLock() && !LASTING_CAUSES.contains(due.cause()))
                .map(due -> new Outage(due.message(), due.remaining(), List.of()));
    }

    /** Returns the outage that has caused the failure of an acquisition, if any. */
    static Optional<Outage> behind(@Nullable Throwable failure) {
        return switch (failure) {
            case CompletionException wrapper -> behind(wrapper.getCause());
            case TakeoverPendingException pending ->
                Optional.of(new Outage(String.valueOf(pending.getMessage()), pending.remaining(), pending.votes()));
            case QuorumUnreachableException silent ->
                Optional.of(new Outage(String.valueOf(silent.getMessage()), Duration.ZERO, silent.votes()));
            case null, default -> Optional.empty();
        };
    }

    /** Whether the nodes answered with an error, which may concern only the name of one lock. */
    boolean isErrorReply() {
        return takeoverWait.isZero()
                && votes.stream().anyMatch(vote -> vote.kind() == Vote.Kind.FAILED)
                && votes.stream().noneMatch(Outage::isSilence);
    }

    /** A silent node fails each request at once, seconds before the engine counts it as unusable. */
    private static boolean isSilence(Vote vote) {
        return vote.kind() == Vote.Kind.UNANSWERED || vote.answer().reason().startsWith("stalled");
    }

    /**
     * Returns the exception for an exchange that gives up. It is of the type that the engine would throw, so that a
     * route needs no further handler.
     */
    RedlockException failure(String sentence) {
        String message = SafeText.line(sentence) + " " + reason;
        return takeoverWait.isZero()
                ? new QuorumUnreachableException(message, votes)
                : new TakeoverPendingException(message, takeoverWait, votes);
    }
}
