// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the marks of finished work that the nodes have not taken so far, because they are full or away (S-W10).
 * Thread-safe.
 *
 * <p>Each mark goes out as a {@linkplain MarkRounds#copy copy}, once per extension period and whenever a node returns,
 * for an hour. A node ignores a copy soon after somebody has forgotten that mark or cleared all marks of its name. So
 * any member can end the attempts of one that still has its lease on the work. A member that has lost its lease may
 * have been cut off for longer. It therefore reads first, and the answers say when the name was last cleared. A forget
 * leaves no such trace.
 */
public final class MarkResender {

    private static final Logger LOG = LoggerFactory.getLogger(MarkResender.class);
    private static final Duration LONGEST = Duration.ofHours(1);

    private final Timers timers;
    private final RedlockOptions options;
    private final UnwrittenMarks unwritten;
    private final RepeatWindow window;
    private final Set<Pending> pending = Collections.synchronizedSet(new LinkedHashSet<>());
    private final AtomicBoolean isSendingAll = new AtomicBoolean();
    private volatile boolean isAllDue;
    private volatile boolean closed;

    MarkResender(Timers timers, RedlockOptions options, UnwrittenMarks unwritten, RepeatWindow window) {
        this.timers = timers;
        this.options = options;
        this.unwritten = unwritten;
        this.window = window;
    }

    /** Keeps sending the mark. The result completes when the attempts end. */
    public CompletableFuture<?> add(MarkRounds rounds, Resource mark, long number, BooleanSupplier isLeased) {
        Pending added = new Pending(rounds, mark, number, isLeased);
        pending.add(added);
        unwritten.add(mark, number, added.finishedNanos, isLeased, added.end);
        if (closed) {
            close();
        } else {
            // The jitter spreads the marks of a large batch, and then their releases.
            added.attemptAfter(timers.jitter(options.extendPeriod().toNanos()));
        }
        return added.end;
    }

    /** Sends every mark now, because other members take the work as soon as they reach the nodes. */
    void sendAll() {
        isAllDue = true;
        if (!isSendingAll.getAndSet(true)) {
            isAllDue = false;
            sendFrom(0, List.copyOf(pending));
        }
    }

    /**
     * Sends the marks from this index on: a slice at a time, like a {@link MarkBatch}, and only while the nodes take
     * some.
     */
    private void sendFrom(int from, List<Pending> all) {
        List<Pending> slice = all.subList(from, Math.min(all.size(), from + MarkBatch.SLICE));
        CompletableFuture<?>[] sent = slice.stream().map(Pending::send).toArray(CompletableFuture<?>[]::new);
        FailureGuard.whenDone(CompletableFuture.allOf(sent), (_, _) -> {
            if (slice.stream().anyMatch(one -> one.end.isDone())) {
                sendFrom(from + slice.size(), all);
                return;
            }
            isSendingAll.set(false);
            if (isAllDue) { // a further node has returned, and may complete the quorum
                sendAll();
            }
        });
    }

    /** Ends the attempts for marks that this member has forgotten or cleared. */
    public void deleted(Predicate<Resource> marks) {
        List.copyOf(pending).stream().filter(next -> marks.test(next.mark)).forEach(Pending::settle);
    }

    void close() {
        closed = true;
        List.copyOf(pending).forEach(next -> next.giveUp("it is stopping"));
    }

    /** One mark, until it is written, deleted or given up. */
    private final class Pending {

        private final MarkRounds rounds;
        private final Resource mark;
        private final long number;
        private final BooleanSupplier isLeased;
        private final long finishedNanos;
        private final long giveUpNanos;
        private final CompletableFuture<Boolean> end = new CompletableFuture<>();

        Pending(MarkRounds rounds, Resource mark, long number, BooleanSupplier isLeased) {
            this.rounds = rounds;
            this.mark = mark;
            this.number = number;
            this.isLeased = isLeased;
            long now = timers.nowNotAhead();
            finishedNanos = now - options.ttl().toNanos(); // the worker has tried for this long itself
            giveUpNanos = now + LONGEST.toNanos();
        }

        void attemptAfter(long nanos) {
            timers.after(Math.min(nanos, giveUpNanos - timers.nowNotAhead()), this::attempt);
        }

        private void attempt() {
            if (timers.nowNotAhead() - giveUpNanos >= 0) {
                giveUp("the nodes have not taken it for an hour");
            } else if (!end.isDone()) {
                attemptAfter(options.extendPeriod().toNanos());
                window.offer(this::send, options.extendPeriod().toNanos(), () -> {});
            }
        }

        CompletableFuture<Void> send() {
            return end.isDone() || isLeased.getAsBoolean()
                    ? copy()
                    : rounds.read(mark).thenCompose(this::copyUnlessCleared);
        }

        private CompletableFuture<Void> copyUnlessCleared(MarkReading found) {
            if (!found.rulesOutClearWithin(timers.nowNotAhead() - finishedNanos)) {
                settle();
            }
            return copy();
        }

        private CompletableFuture<Void> copy() {
            if (end.isDone()) {
                return CompletableFuture.completedFuture(null);
            }
            return rounds.copy(mark, number).thenAccept(isConfirmed -> {
                if (isConfirmed) {
                    settle();
                }
            });
        }

        void settle() {
            if (pending.remove(this)) {
                LOG.info("The {} is now written, or somebody has deleted it", mark);
                end.complete(true);
            }
        }

        void giveUp(String reason) {
            if (pending.remove(this)) {
                LOG.error("This member gives up the {}, because {}. The work may run again", mark, reason);
                end.complete(false);
            }
        }
    }
}
