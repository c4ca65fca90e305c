// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.Guard;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The marks of finished work that the nodes have refused so far, for example because they are full (S-W10). Thread-safe.
 *
 * <p>Each mark is sent again once per extension period, as a copy. A node ignores a copy soon after a forget or clear, so
 * any member can end the attempts. They also end with the lease, because a member that is cut off could miss that time.
 */
public final class PendingMarks {

    private static final Logger LOG = LoggerFactory.getLogger(PendingMarks.class);
    private static final Duration LONGEST = Duration.ofHours(1);

    private final Timers timers;
    private final long periodNanos;
    private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

    /** {@code end} completes with whether the mark is settled: written, forgotten or cleared. */
    private record Pending(
            Resource mark,
            Supplier<CompletableFuture<Boolean>> copy,
            long giveUpNanos,
            CompletableFuture<Boolean> end) {}

    PendingMarks(Timers timers, Duration period) {
        this.timers = timers;
        this.periodNanos = period.toNanos();
    }

    /** Returns the end of the attempts. Complete it with false to give up. */
    public CompletableFuture<Boolean> add(Resource mark, Supplier<CompletableFuture<Boolean>> copy) {
        Pending added = new Pending(mark, copy, timers.nowNotAhead() + LONGEST.toNanos(), new CompletableFuture<>());
        pending.add(added);
        Guard.whenDone(added.end(), (isSettled, never) -> {
            pending.remove(added);
            if (isSettled) {
                LOG.info("The {} is now written, or somebody has deleted it", mark);
            } else {
                LOG.error(
                        "This member gives up the {}, because its lease has ended or an hour has passed. The work may run again",
                        mark);
            }
        });
        // The jitter spreads the marks of a large batch, and then their releases.
        attemptAfter(timers.jitter(periodNanos), added);
        return added.end();
    }

    private void attemptAfter(long nanos, Pending next) {
        timers.after(Math.min(nanos, next.giveUpNanos() - timers.nowNotAhead()), () -> attempt(next));
    }

    private void attempt(Pending next) {
        if (timers.nowNotAhead() - next.giveUpNanos() >= 0) {
            next.end().complete(false);
        } else if (!next.end().isDone()) {
            attemptAfter(periodNanos, next);
            Guard.whenDone(next.copy().get(), (isConfirmed, failure) -> {
                if (failure == null && isConfirmed) {
                    next.end().complete(true);
                }
            });
        }
    }

    /** Ends the attempts for marks that this member has forgotten or cleared. */
    public void deleted(Predicate<Resource> marks) {
        pending.stream()
                .filter(next -> marks.test(next.mark()))
                .forEach(next -> next.end().complete(true));
    }
}
