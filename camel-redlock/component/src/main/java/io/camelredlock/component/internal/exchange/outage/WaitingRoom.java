// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.source.HoldBackLimit;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exchanges that wait for a lock of one engine, and that an outage must not fail. Thread-safe.
 *
 * <p>A waiter is either <i>asking</i>, with an acquisition in the engine, or <i>parked</i>. While Redis is well, each
 * waiter asks once with its own timeout, and that answer counts. A timer looks at the engine ten times a second. In an
 * outage it lets only {@link #BATCH} waiters ask, and parks the others. Afterwards each look admits a batch and each
 * answer one more waiter, oldest first, so the pace follows that of Redis. A waiter whose acquisition an outage has
 * ended or shortened is parked, and asks again.
 *
 * <p>The backlog of an outage may need longer than the timeout to pass through one lock. While the room catches up, a
 * waiter therefore gets a new timeout as long as other waiters have got its lock meanwhile.
 *
 * <p>The engine serves the requests for one lock in the order in which they reach it, so a waiter that asks again would
 * lose its place. The later waiters of its lock are therefore parked with it. Requests can still cross on their way to
 * the engine, so a waiter that gets a lock ahead of an earlier, delayed one gives it back and asks again.
 *
 * <p>Decisions are made under this object's lock. They yield actions, which run outside it, because they call the
 * engine and complete futures.
 */
final class WaitingRoom {

    static final int BATCH = 64;

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A shorter outage, such as the first connection, is not worth a line in the log. */
    private static final long NOTABLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(WaitingRoom.class);

    private final Redlock redlock;
    private final Scheduler timers;
    private final AtomicInteger heldBackGauge;

    @GuardedBy("this")
    private final Set<Waiter> asking = new LinkedHashSet<>();

    @GuardedBy("this")
    private final NavigableSet<Waiter> parked = new TreeSet<>(Comparator.comparingLong(waiter -> waiter.number));

    /**
     * For each lock, the arrival numbers of the waiters that have been held back or parked. Empty while Redis is well.
     */
    @GuardedBy("this")
    private final Map<List<Resource>, NavigableSet<Long>> delayed = new HashMap<>();

    /** The locks that waiters have got since the timer's last look, while the backlog of an outage is passing. */
    @GuardedBy("this")
    private final Set<List<Resource>> granted = new HashSet<>();

    /** The outage that the timer saw at its last look; null if Redis was well. */
    @GuardedBy("this")
    private @Nullable Outage outage;

    @GuardedBy("this")
    private @Nullable Episode episode;

    @GuardedBy("this")
    private boolean looking;

    @GuardedBy("this")
    private long lookedAt;

    @GuardedBy("this")
    private long arrivals;

    /** The timers must throw {@link RejectedExecutionException} once the engine has closed, which empties the room. */
    WaitingRoom(Redlock redlock, Scheduler timers, AtomicInteger heldBackGauge) {
        this.redlock = redlock;
        this.timers = timers;
        this.heldBackGauge = heldBackGauge;
    }

    static WaitingRoom on(Redlock redlock, ScheduledExecutorService executor, AtomicInteger heldBackGauge) {
        Scheduler timers = (task, delayNanos) -> {
            Future<?> scheduled = executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        };
        return new WaitingRoom(redlock, timers, heldBackGauge);
    }

    boolean isOf(Redlock engine) {
        return redlock == engine;
    }

    /**
     * Behaves like the acquisition, but outlasts outages.
     *
     * @param heldFor is told at each look for how many nanoseconds an exchange that is held back has waited
     * @param stopped whether, at the given time, a stop of the route ends the wait of an exchange that is held back
     * @param givesUp whether, at the given time, a wait that no outage has delayed ends as if its timeout were over
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller handles the failure
    CompletableFuture<Optional<Lease>> enter(
            RepeatableAcquisition acquisition,
            HoldBackLimit limit,
            LongConsumer heldFor,
            LongPredicate stopped,
            LongPredicate givesUp) {
        List<Runnable> actions = new ArrayList<>(2);
        Waiter waiter;
        synchronized (this) {
            waiter = new Waiter(arrivals++, acquisition, limit, heldFor, stopped, givesUp, now());
            if (!looking) {
                looking = true;
                lookedAt = waiter.arrivedAt;
                outage = Outage.of(redlock).orElse(null);
                actions.add(this::lookLater);
            }
            boolean mayAsk = parked.isEmpty() && (outage == null || asking.size() < BATCH);
            parked.add(waiter);
            if (!mayAsk) {
                keepPlace(waiter);
            }
            if (outage != null) {
                hold(waiter, outage);
                // Check a new waiter at once. Otherwise each part of a split would delay a stop by one more look or
                // request.
                dismissIfDue(waiter, waiter.arrivedAt, actions);
            }
            admitParked(mayAsk ? 1 : 0, actions);
        }
        waiter.result.exceptionally(_ -> {
            leave(waiter).run(); // the caller may have cancelled
            return Optional.empty();
        });
        actions.forEach(Runnable::run);
        return waiter.result;
    }

    void close() {
        waiters().forEach(waiter -> waiter.result.cancel(true));
    }

    private synchronized List<Waiter> waiters() {
        return Stream.concat(asking.stream(), parked.stream()).toList();
    }

    @GuardedBy("this")
    private void admit(Waiter waiter, List<Runnable> actions) {
        asking.add(waiter);
        Attempt attempt = new Attempt(now());
        waiter.attempt = attempt;
        // The engine sits a takeover wait out only if the timeout covers it.
        Duration due = outage == null || outage.takeoverWait().isZero() ? waiter.refusedFor : outage.takeoverWait();
        Duration timeout = due.plusNanos(waiter.leftNanos);
        actions.add(() -> waiter.acquisition.ask(timeout, attempt.withdrawn, (lease, failure) -> {
            List<Runnable> next = new ArrayList<>(2);
            answered(waiter, attempt, lease, failure, next);
            next.forEach(Runnable::run);
        }));
    }

    @GuardedBy("this")
    private void admitParked(int most, List<Runnable> actions) {
        for (int admitted = 0; admitted < most && !parked.isEmpty(); admitted++) {
            Waiter oldest = parked.first();
            parked.remove(oldest);
            admit(oldest, actions);
        }
    }

    private synchronized void answered(
            Waiter waiter,
            Attempt attempt,
            Optional<Lease> lease,
            @Nullable Throwable failure,
            List<Runnable> actions) {
        if (waiter.attempt != attempt) {
            actions.add(() -> lease.ifPresent(Lease::releaseAsync));
            return;
        }
        waiter.attempt = null;
        asking.remove(waiter);
        if (failure != null
                ? excusesFailure(waiter, attempt, failure)
                : lease.isEmpty() ? excusesTimeout(waiter, attempt) : overtakes(waiter)) {
            park(waiter, actions);
            for (Waiter later : asking.stream().filter(waiter::precedes).toList()) {
                park(later, actions);
            }
            actions.add(() -> lease.ifPresent(Lease::releaseAsync));
            return;
        }
        if (episode != null && lease.isPresent()) {
            granted.add(waiter.resources());
        }
        admitParked(outage == null && failure == null ? 1 : 0, actions);
        actions.add(leave(waiter));
        actions.add(() -> waiter.deliver(lease, failure));
    }

    @GuardedBy("this")
    private void park(Waiter waiter, List<Runnable> actions) {
        actions.add(0, withdraw(waiter)); // the latest first, or the engine would give each one its turn
        parked.add(waiter);
        keepPlace(waiter);
    }

    /** Records that the waiter is delayed, so that no later waiter of its lock overtakes it. */
    @GuardedBy("this")
    private void keepPlace(Waiter waiter) {
        if (waiter.acquisition.isExclusive()) {
            delayed.computeIfAbsent(waiter.resources(), _ -> new TreeSet<>()).add(waiter.number);
        }
    }

    @GuardedBy("this")
    private boolean overtakes(Waiter waiter) {
        NavigableSet<Long> delayedNumbers = delayed.get(waiter.resources());
        return delayedNumbers != null && waiter.acquisition.isExclusive() && delayedNumbers.first() < waiter.number;
    }

    /**
     * Holds the waiter back if an outage has caused the failure, and returns whether it did. A name that a healthy
     * Redis refuses is bad input, and must not block its queue for an hour.
     */
    @GuardedBy("this")
    private boolean excusesFailure(Waiter waiter, Attempt attempt, Throwable failure) {
        Optional<Outage> cause = Outage.behind(failure)
                .filter(seen -> !seen.isErrorReply() || attempt.excusedNanos > 0 || !redlock.hasQuorum());
        if (cause.isPresent()) {
            waiter.refusedFor = cause.get().takeoverWait();
            hold(waiter, cause.get());
        }
        return cause.isPresent();
    }

    /**
     * Returns whether a waiter whose request has timed out may ask again: other waiters have got its lock while the
     * room catches up, or it has time left because an outage does not count against its timeout.
     */
    @GuardedBy("this")
    private boolean excusesTimeout(Waiter waiter, Attempt attempt) {
        if (attempt.sawGrant && episode != null) {
            waiter.leftNanos = waiter.acquisition.request().timeout().toNanos();
            hold(waiter, episode.cause);
            return true;
        }
        waiter.leftNanos -= Math.max(0, now() - attempt.beganAt - attempt.excusedNanos);
        waiter.refusedFor = Duration.ZERO;
        return attempt.excusedNanos > 0 && waiter.leftNanos > 0;
    }

    @GuardedBy("this")
    private void hold(Waiter waiter, Outage cause) {
        if (waiter.heldBy == null) {
            heldBackGauge.incrementAndGet();
            keepPlace(waiter);
        }
        waiter.heldBy = cause;
        if (episode == null) {
            episode = new Episode(cause, now());
        }
        episode.cause = cause;
    }

    /** Removes the waiter, and returns the action that cancels its acquisition. Idempotent. */
    private synchronized Runnable leave(Waiter waiter) {
        parked.remove(waiter);
        delayed.computeIfPresent(waiter.resources(), (_, delayedNumbers) -> {
            delayedNumbers.remove(waiter.number);
            return delayedNumbers.isEmpty() ? null : delayedNumbers;
        });
        if (waiter.heldBy != null) {
            waiter.heldBy = null;
            heldBackGauge.decrementAndGet();
        }
        return withdraw(waiter);
    }

    @GuardedBy("this")
    private Runnable withdraw(Waiter waiter) {
        Attempt attempt = waiter.attempt;
        waiter.attempt = null;
        asking.remove(waiter);
        return attempt == null ? () -> {} : () -> attempt.withdrawn.complete(null);
    }

    private void lookLater() {
        try {
            timers.schedule(this::look, LOOK_NANOS);
        } catch (RejectedExecutionException engineClosed) {
            synchronized (this) {
                looking = false;
            }
            close();
        }
    }

    private void look() {
        try {
            decide(Outage.of(redlock).orElse(null)).forEach(Runnable::run);
        } catch (RuntimeException | Error unexpected) {
            LOG.warn("Failed to check the exchanges that wait for locks; trying again", unexpected);
        }
        if (!stopLookingIfEmpty()) {
            lookLater();
        }
    }

    private synchronized boolean stopLookingIfEmpty() {
        looking = episode != null || !asking.isEmpty() || !parked.isEmpty();
        return !looking;
    }

    private synchronized List<Runnable> decide(@Nullable Outage seen) {
        List<Runnable> actions = new ArrayList<>();
        long now = now();
        outage = seen;
        if (seen != null || episode != null) {
            for (Waiter waiter : waiters()) {
                review(waiter, now, actions);
            }
            granted.clear();
        }
        for (Waiter waiter : waiters()) {
            if (waiter.heldBy == null && waiter.givesUp.test(now)) {
                actions.add(leave(waiter));
                actions.add(() -> waiter.deliver(Optional.empty(), null));
            }
        }
        lookedAt = now;
        if (seen != null) {
            for (Waiter surplus : asking.stream().skip(BATCH).toList()) {
                park(surplus, actions);
            }
        }
        admitParked(seen == null ? BATCH : BATCH - asking.size(), actions);
        boolean holds =
                episode != null && (seen != null || waiters().stream().anyMatch(waiter -> waiter.heldBy != null));
        if (episode != null && !episode.goesOn(holds, now, redlock.options().timeout())) {
            episode = null;
        }
        return actions;
    }

    @GuardedBy("this")
    private void review(Waiter waiter, long now, List<Runnable> actions) {
        Attempt attempt = waiter.attempt;
        if (outage != null) {
            hold(waiter, outage);
        }
        if (attempt != null) {
            attempt.excusedNanos += outage == null ? 0 : Math.min(now - lookedAt, now - attempt.beganAt);
            attempt.sawGrant |= granted.contains(waiter.resources());
        }
        dismissIfDue(waiter, now, actions);
    }

    @GuardedBy("this")
    private void dismissIfDue(Waiter waiter, long now, List<Runnable> actions) {
        if (waiter.heldBy != null) {
            waiter.heldFor.accept(now - waiter.arrivedAt);
        }
        Optional<RedlockException> end = waiter.reasonToLeave(now);
        if (end.isPresent()) {
            actions.add(leave(waiter));
            actions.add(() -> waiter.deliver(Optional.empty(), end.get()));
        }
    }

    private long now() {
        return redlock.ticker().nanosNotAhead();
    }

    /** One waiter. The room's lock guards the fields. */
    private static final class Waiter {

        final long number;
        final RepeatableAcquisition acquisition;
        final HoldBackLimit limit;
        final LongConsumer heldFor;
        final LongPredicate stopped;
        final LongPredicate givesUp;
        final long arrivedAt;
        final CompletableFuture<Optional<Lease>> result = new CompletableFuture<>();

        /** The rest of the timeout, which does not run during an outage. */
        long leftNanos;

        /** The takeover wait that exceeded the timeout of the last request. The next request adds it to its timeout. */
        Duration refusedFor = Duration.ZERO;

        /** Null unless the waiter is asking. */
        @Nullable
        Attempt attempt;

        /** The last outage that delayed this waiter. The gauge counts the waiters that have one. */
        @Nullable
        Outage heldBy;

        Waiter(
                long number,
                RepeatableAcquisition acquisition,
                HoldBackLimit limit,
                LongConsumer heldFor,
                LongPredicate stopped,
                LongPredicate givesUp,
                long now) {
            this.number = number;
            this.acquisition = acquisition;
            this.limit = limit;
            this.heldFor = heldFor;
            this.stopped = stopped;
            this.givesUp = givesUp;
            this.arrivedAt = now;
            this.leftNanos = acquisition.request().timeout().toNanos();
        }

        List<Resource> resources() {
            return acquisition.request().resources();
        }

        boolean precedes(Waiter other) {
            return number < other.number
                    && acquisition.isExclusive()
                    && resources().equals(other.resources());
        }

        Optional<RedlockException> reasonToLeave(long now) {
            boolean isLate = now - arrivedAt >= limit.time().toNanos();
            if (heldBy == null || !(isLate || stopped.test(now))) {
                return Optional.empty();
            }
            return Optional.of(heldBy.failure("The exchange gave up waiting for " + resources()
                    + " after " + TimeUnit.NANOSECONDS.toMillis(now - arrivedAt) + " ms, because "
                    + (isLate ? "of " + limit.cause() : "its route stops") + "."));
        }

        void deliver(Optional<Lease> lease, @Nullable Throwable failure) {
            if (failure != null) {
                result.completeExceptionally(failure);
            } else if (!result.complete(lease)) {
                lease.ifPresent(Lease::releaseAsync);
            }
        }
    }

    /** One acquisition in the engine. The room's lock guards the fields. */
    private static final class Attempt {

        final long beganAt;
        final CompletableFuture<?> withdrawn = new CompletableFuture<>();

        /** How much of this attempt has fallen into an outage. That time does not count against the timeout. */
        long excusedNanos;

        /** Whether another waiter has got the same lock during this attempt, while the room was catching up. */
        boolean sawGrant;

        Attempt(long now) {
            beganAt = now;
        }
    }

    /**
     * The time from the first exchange that is held back until the room has caught up. The room's lock guards the
     * fields.
     */
    private static final class Episode {

        Outage cause;
        private long freeAt;
        private long heldAt;
        private boolean announced;
        private boolean notable;

        Episode(Outage cause, long now) {
            this.cause = cause;
            this.freeAt = now;
            this.heldAt = now;
        }

        /**
         * Logs the begin and the end of holding back, and returns whether the episode goes on. It lasts for two more
         * timeouts, because a backlog that arrives after the outage is noticed only when it times out.
         */
        boolean goesOn(boolean holds, long now, Duration timeout) {
            if (holds && !announced && now - freeAt >= NOTABLE_NANOS) {
                announced = true;
                notable = true;
                LOG.warn("Exchanges wait until Redis grants locks again. {}", cause.reason());
            } else if (!holds && announced) {
                announced = false;
                LOG.info("The waiting exchanges go on, after {} ms", TimeUnit.NANOSECONDS.toMillis(now - freeAt));
            }
            heldAt = holds ? now : heldAt;
            freeAt = holds ? freeAt : now;
            return holds || (notable && now - heldAt < 2 * timeout.toNanos());
        }
    }
}
