// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.OnLost;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.ReentryTurn;
import io.camelredlock.component.internal.exchange.hold.ReentryTurns;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the requests of work that has lost its lock, where nothing ties them to its exchange. Such work is
 * <i>halted</i>: {@link LossCheck} fails its next ordinary step, and only handlers run unless the route catches that.
 * Its claim keeps all others out until it ends, so it would wait for itself if it asked for the lock again.
 * Thread-safe.
 *
 * <p>A request counts as that of the work, and so as an {@link Heir}, in two cases. The first is a request from the
 * work's own thread between two steps, as from a synchronization or an aggregation strategy. The second is this retry:
 *
 * <pre>
 * thread 1   loses the lock, and its next step fails
 * thread 1   runs onException, which sends a new exchange to seda:retry, and waits for the reply
 * thread 2   takes that exchange, and asks for the lock
 * </pre>
 *
 * <p>The request of thread 2 looks like that of a stranger. So every request of this member passes the claim if it
 * begins while a handler of the loss waits for a reply. That causes no overlap with the old work, which stands still
 * meanwhile, and the request gets a new lease, which excludes all others. The price is that a stranger may come before
 * the rest of the handler, as it would without claims.
 *
 * <p>This class notes a {@code Place} for each thread of the work, because it must know where all of them stand.
 *
 * <pre>
 * the work                                  own thread passes   other threads pass while it waits
 * has not met the loss yet                  between steps       no
 * has failed with the loss                  between steps       yes
 * has asked for the lock on its own thread  between steps       no, because it waits for Redis
 * has caught the loss, and gone on          no                  no
 * </pre>
 */
public final class HaltedWork {

    /** A thread that waits for another exchange parks on one of these. */
    private static final Set<Class<?>> REPLIES =
            Set.of(CompletableFuture.class, FutureTask.class, CountDownLatch.class);

    /** How many times {@link #settle} looks at a busy thread, a millisecond apart. */
    private static final int MAX_LOOKS = 1_000;

    @GuardedBy("ALL")
    private static final Map<Hold, HaltedWork> ALL = new WeakHashMap<>();

    private static volatile boolean exists;

    /** Where an exchange stands: in the step of a handler, or between two steps if {@code step} is null. */
    private record Place(ReentryTurn turn, @Nullable StepInProgress step) {

        ExchangeLineage lineage() {
            return turn.entrant;
        }

        boolean hasThread() {
            return step == null || step.runsOn(lineage().thread());
        }

        boolean isOfCaller() {
            return step == null && lineage().thread().equals(Thread.currentThread());
        }

        boolean awaitsReply() {
            Object blocker = LockSupport.getBlocker(lineage().thread());
            return hasThread()
                    && blocker != null
                    && REPLIES.contains(blocker.getClass().getNestHost());
        }
    }

    /** At most one for each thread and each exchange. */
    @GuardedBy("this")
    private final List<Place> places = new ArrayList<>();

    /** The open steps of handlers. The routes that they call belong to the handler too. */
    @GuardedBy("this")
    private final List<StepInProgress> handlers = new ArrayList<>();

    /** Set once the route has caught the loss, and has gone on with ordinary steps. It is then halted no longer. */
    private volatile boolean hasGoneOn;

    /**
     * Set once the work has asked for the lock in a way that we recognise. Its wait is then for Redis, and not for a
     * retry.
     */
    private volatile boolean hasAskedItself;

    private HaltedWork() {}

    /** Notes that a step has ended, or that a loss has refused it. */
    public static void afterStep(Exchange exchange) {
        List<Hold> lost = SeenHolds.lost(exchange);
        for (int i = 0; i < lost.size(); i++) { // An iterator would be allocated after every step.
            of(lost.get(i)).ifPresent(work -> work.stand(ExchangeWork.lineageOf(exchange), null, true));
        }
    }

    /** Notes that a step has begun. */
    public static void inStep(Exchange exchange, boolean isOfHandler) {
        List<Hold> lost = SeenHolds.lost(exchange);
        for (int i = 0; i < lost.size(); i++) {
            Hold lock = lost.get(i);
            of(lock).ifPresent(work -> work.begin(lock, exchange, isOfHandler));
        }
    }

    private static Optional<HaltedWork> of(Hold lock) {
        if (lock.rules().onLost() != OnLost.fail
                || !lock.purpose().isOfLockStep()
                || !lock.claim().isActive()) {
            return Optional.empty();
        }
        synchronized (ALL) {
            exists = true;
            return Optional.of(ALL.computeIfAbsent(lock, _ -> new HaltedWork()));
        }
    }

    /** Returns the halted work of all engines by its lock. Empty while Redis is well. */
    static Map<Hold, HaltedWork> all() {
        if (!exists) {
            return Map.of();
        }
        synchronized (ALL) {
            ALL.keySet().removeIf(lock -> !lock.claim().isActive());
            exists = !ALL.isEmpty();
            return Map.copyOf(ALL);
        }
    }

    private void begin(Hold lock, Exchange exchange, boolean isOfHandler) {
        ExchangeLineage lineage = ExchangeWork.lineageOf(exchange);
        StepInProgress step = ExchangeWork.stepOf(exchange);
        boolean handles = step != null && isHandling(step, lineage, isOfHandler || HandlerSteps.isInHandler(exchange));
        if (!handles && lock.isCutShort()) {
            hasGoneOn = true;
        }
        stand(lineage, step, handles);
    }

    private synchronized boolean isHandling(StepInProgress step, ExchangeLineage lineage, boolean isOfHandler) {
        handlers.removeIf(StepInProgress::hasStopped);
        if (isOfHandler) {
            handlers.add(step);
        }
        return handlers.stream()
                .anyMatch(open -> open.exchangeId().equals(lineage.exchangeId())
                        || lineage.origins().contains(open));
    }

    /** Replaces the place of the exchange and of its thread. One that runs an ordinary step has none. */
    private synchronized void stand(ExchangeLineage lineage, @Nullable StepInProgress step, boolean isHalted) {
        places.removeIf(place -> place.lineage().thread().equals(lineage.thread())
                || place.lineage().exchangeId().equals(lineage.exchangeId()));
        if (isHalted) {
            places.add(new Place(new ReentryTurn(lineage, false), step));
        }
    }

    private synchronized List<Place> places() {
        return hasGoneOn ? List.of() : List.copyOf(places);
    }

    void noteOwnRequest() {
        hasAskedItself = true;
    }

    /**
     * If the request of this thread counts as that of the work, returns a test whether it is due. Otherwise empty.
     *
     * @param mayBlock whether it may wait up to a second for a handler to begin its wait
     */
    Optional<BooleanSupplier> turnOfCaller(Hold lock, boolean mayBlock) {
        Optional<Place> own =
                placesWithin(lock).stream().filter(Place::isOfCaller).findAny();
        if (own.isPresent()) {
            noteOwnRequest();
            return Optional.of(() -> isAlone(lock, List.of(own.get())));
        }
        if (mayBlock) {
            settle(lock);
        }
        List<Place> before = awaitingReply(lock);
        return before.isEmpty()
                ? Optional.empty()
                : Optional.of(() -> {
                    List<Place> now = awaitingReply(lock);
                    return before.stream().anyMatch(now::contains) && isAlone(lock, now);
                });
    }

    /** Leaves out copies that code has made, because that code may work beside them. */
    private List<Place> placesWithin(Hold lock) {
        ReentryTurns turns = lock.turns();
        return places().stream()
                .filter(place -> turns.isOwnerWaitingFor(place.turn()))
                .filter(place -> place.lineage().withWholes().anyMatch(turns::isOwner))
                .toList();
    }

    /** Returns the places whose thread may be waiting for a retry. */
    private List<Place> handling(Hold lock) {
        boolean hasMetLoss = lock.isCutShort(); // Before that, the thread still does ordinary work.
        return hasMetLoss && !hasAskedItself ? placesWithin(lock) : List.of();
    }

    private List<Place> awaitingReply(Hold lock) {
        return handling(lock).stream().filter(Place::awaitsReply).toList();
    }

    /** A retry can reach its lock step before its sender has begun to wait. No event tells of that, so this polls. */
    private void settle(Hold lock) {
        for (int look = 0; look < MAX_LOOKS && isUndecided(lock); look++) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private boolean isUndecided(Hold lock) {
        return handling(lock).stream()
                .filter(Place::hasThread)
                .map(place -> place.lineage().thread())
                .anyMatch(thread -> !thread.equals(Thread.currentThread()) && StepInProgress.isBusy(thread));
    }

    /** Whether no sender, entrant or other part works beside those that stand at these places. */
    private static boolean isAlone(Hold lock, List<Place> halted) {
        Set<String> exchangeIds = new HashSet<>();
        halted.forEach(place -> place.lineage().withWholes().forEach(exchangeIds::add));
        return halted.stream().anyMatch(place -> lock.turns().wouldAdmit(place.turn()))
                && !lock.claim().waitsForPartsBut(exchangeIds);
    }
}
