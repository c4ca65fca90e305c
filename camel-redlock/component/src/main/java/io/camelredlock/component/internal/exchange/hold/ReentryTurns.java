// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.LeaseWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may enter the lock of an exchange, for steps, policies, {@code use}, {@code lock} and {@code @WithLock}.
 * One who asks is an <i>entrant</i>, and the time for which it works under the lock is its <i>turn</i>. Thread-safe.
 *
 * <p><b>Code enters a held lock only while the holder waits for it, or after the holder has handed the lock on and
 * finished.</b> The holder waits while the step that made the copy is still open. Entrants take turns. Any other
 * entrant waits in this process until the holder has finished or released, and then asks again. It must not wait on
 * Redis, because the lock may have moved to its own exchange. The rule only keeps code out, and lets none in that could
 * not reach the lock through its exchange or its unit of work.
 *
 * <p>The <i>holders</i> stand in a line: the exchange that acquired the lock, and then each one to which a first send
 * has taken it, as behind {@code seda:}. The first that has not finished holds, and those that have not sent the lock
 * on are its <i>owners</i>.
 *
 * <p>The open <i>turns</i> form a stack, and the newest one stands in for the holder, so an entrant can lend the lock
 * on. The turn of a call ends with the call. The turn of a step ends with its block, its release step or its exchange.
 * If the holder stops waiting, as after a time-out, the turn runs to its end, and the release waits for it. Waiters get
 * their turns in the order in which they came, and hear of it outside the monitor.
 *
 * <p>A sender that asks for the lock <i>yields</i>: it keeps its place in the line and its turn, but its {@link
 * QueuedWork} may enter, and nobody else. It enters itself when that work has finished.
 *
 * <p>The timeout of an awaited entrant begins again whenever a turn ahead of it ends, or the last of many parts would
 * time out on a lock that nobody else wants. Turns within those turns do not count, so a part that loops cannot keep
 * the others waiting for ever.
 */
public final class ReentryTurns {

    /** An exchange in the line of holders. */
    interface Holder {

        ExchangeLineage lineage();

        /** Completes when the exchange has run its last step, or has left the lock. */
        CompletableFuture<?> finished();

        /** Whether it has sent the lock to a queue, and has not entered it since. */
        boolean isSender();
    }

    private static final Duration WAIT_FOR_SENDER = Duration.ofSeconds(1);

    /** How often a waiter calls {@link #closeIfEnded}. */
    public static final long LOOK_MILLIS = 250;

    private final LeaseWatch lease;
    private final LongSupplier clock;

    /** When an outermost turn last ended. */
    @GuardedBy("this")
    private long lastTurnEndNanos;

    @GuardedBy("this")
    private final Set<Holder> holders = new LinkedHashSet<>(2);

    @GuardedBy("this")
    private final List<ReentryTurn> openTurns = new ArrayList<>();

    @GuardedBy("this")
    private final Set<ReentryTurn> waiting = new LinkedHashSet<>();

    /** The waiters and polls that let queued work go first. */
    @GuardedBy("this")
    private final Set<ReentryTurn> yielding = new LinkedHashSet<>(0);

    /**
     * How many copies of an exchange are waiting, by the id of that exchange. It spares a turn that opens the search
     * through all waiters.
     */
    @GuardedBy("this")
    private final Map<String, Integer> waitingCopies = new HashMap<>();

    @GuardedBy("this")
    private boolean closed;

    private volatile CompletableFuture<?> vacant = CompletableFuture.completedFuture(null);

    ReentryTurns(Lease lease, LongSupplier clock) {
        this.clock = clock;
        this.lastTurnEndNanos = clock.getAsLong();
        this.lease = LeaseWatch.of(lease);
    }

    /**
     * Whether the exchange may enter the lock: only while the present holder waits for it, or when every holder has
     * finished.
     */
    @GuardedBy("this")
    private boolean mayEnter(ReentryTurn turn) {
        if (turn.queuedFirst.stream().anyMatch(QueuedWork::isOpen)) {
            return false;
        }
        if (openTurns.isEmpty()) {
            return isNextIn(holders, turn.entrant);
        }
        ReentryTurn newest = openTurns.getLast();
        if (newest.waitsFor(turn)) {
            return true;
        }
        for (QueuedWork work : yieldedWork(newest::waitsFor).toList()) {
            if (work.includes(turn.entrant) && isNextIn(holdersOf(work), turn.entrant)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the first holder of the line waits for the entrant. One that yields passes the question to the next. */
    @GuardedBy("this")
    private boolean isNextIn(Collection<Holder> line, ExchangeLineage entrant) {
        for (Holder holder : line) {
            Optional<QueuedWork> yielded = yielding.isEmpty()
                    ? Optional.empty()
                    : yieldedWork(_ -> true)
                            .filter(work -> work.isOfSender(holder.finished()))
                            .findAny();
            if (yielded.isEmpty()) {
                return entrant.keepsPaceWith(holder.lineage());
            } else if (!yielded.get().includes(entrant)) {
                return false;
            }
        }
        return true;
    }

    @GuardedBy("this")
    private Stream<QueuedWork> yieldedWork(Predicate<ReentryTurn> byWhom) {
        return yielding.stream()
                .filter(byWhom)
                .flatMap(turn -> turn.queuedFirst.stream())
                .filter(QueuedWork::isOpen);
    }

    @GuardedBy("this")
    private List<Holder> holdersOf(QueuedWork work) {
        return holders.stream()
                .filter(holder -> work.includes(holder.lineage()))
                .toList();
    }

    /** Lets the queued work enter while its sender polls. Run the result after the poll. */
    public Runnable yieldTo(QueuedWork work, ExchangeLineage poller) {
        ReentryTurn poll = new ReentryTurn(poller, false);
        synchronized (this) {
            poll.queuedFirst = List.of(work);
            yielding.add(poll);
        }
        admitNext();
        return () -> {
            synchronized (this) {
                yielding.remove(poll);
            }
            admitNext();
        };
    }

    private synchronized Optional<ExchangeLineage> holder() {
        return holders.isEmpty()
                ? Optional.empty()
                : Optional.of(holders.iterator().next().lineage());
    }

    /** Adds the exchange that has acquired the lock, or to which a send has taken it. */
    @SuppressWarnings("FutureReturnValueIgnored") // Each waiter has a timeout.
    void addHolder(Holder holder) {
        synchronized (this) {
            holders.add(holder);
        }
        holder.finished().thenRun(() -> {
            if (remove(holder)) {
                admitNext();
            }
        });
    }

    /** Takes the holder out of the line, and returns whether somebody waits. */
    private synchronized boolean remove(Holder holder) {
        holders.remove(holder);
        return !waiting.isEmpty();
    }

    /** Admits Java code to a lock that a transaction of its thread keeps, unless somebody else still works under it. */
    synchronized Optional<ReentryTurn> lendKept() {
        if (!openTurns.isEmpty()) {
            return Optional.empty();
        }
        ReentryTurn turn = new ReentryTurn(ExchangeLineage.ofThread(), true);
        push(turn);
        return Optional.of(turn);
    }

    /**
     * Asks for the turn of a step, or of Java code that a step calls. It may block for a moment. The caller must pass
     * the turn to {@link #end} or {@link #cancel}.
     *
     * @param queuedFirst the work of the senders for which the entrant asks
     */
    public ReentryTurn ask(ExchangeLineage entrant, boolean isCall, List<QueuedWork> queuedFirst) {
        ReentryTurn turn = new ReentryTurn(holder().map(entrant::settledSince).orElse(entrant), isCall);
        closeIfEnded();
        synchronized (this) {
            turn.queuedFirst = queuedFirst;
            if (closed || admit(turn)) {
                turn.tell(!closed); // Safe inside the monitor, because nobody listens yet.
                if (!turn.awaitsWaiter) {
                    return turn;
                }
            } else {
                enqueue(turn);
            }
        }
        admitNext();
        return turn;
    }

    @GuardedBy("this")
    private void enqueue(ReentryTurn turn) {
        waiting.add(turn);
        if (!turn.queuedFirst.isEmpty()) {
            yielding.add(turn);
        }
        turn.waitsSinceNanos = clock.getAsLong();
        openTurns.forEach(inside -> inside.awaitsWaiter |= inside.waitsFor(turn));
        turn.entrant.origins().forEach(step -> waitingCopies.merge(step.exchangeId(), 1, Integer::sum));
    }

    /** Takes the turn out of the queue. Returns false if it was not waiting. */
    @GuardedBy("this")
    private boolean dequeue(ReentryTurn turn) {
        if (!waiting.remove(turn)) {
            return false;
        }
        yielding.remove(turn);
        for (StepInProgress step : turn.entrant.origins()) {
            waitingCopies.computeIfPresent(step.exchangeId(), (_, count) -> count == 1 ? null : count - 1);
        }
        return true;
    }

    /**
     * Lets the entrant in if the rule allows it. A step that cannot run beside the holder or the newest step's turn
     * works as that one. Any other entrant opens a turn of its own.
     */
    @GuardedBy("this")
    private boolean admit(ReentryTurn turn) {
        if (!mayEnter(turn)) {
            return false;
        }
        Optional<ReentryTurn> earlier = turn.isCall ? Optional.empty() : newestOfStep();
        // The exchange that works under the lock now: that of the newest step's turn, or else the holder.
        Optional<ExchangeLineage> working = earlier.map(other -> other.entrant).or(this::holder);
        // The copy of enrich("redlock:...") has no unit of work, so nothing would report the end of its turn.
        boolean needsNoTurn =
                turn.unit == null || working.filter(same -> isSame(turn, same)).isPresent();
        if (!turn.isCall && needsNoTurn) {
            turn.stay = earlier.orElse(null);
            earlier.ifPresent(other -> other.entries++);
            return true;
        }
        // Watch the steps between the holder and the entrant, to learn if one of them stops waiting.
        Optional<ExchangeLineage> outermost = holder().or(() -> working);
        turn.awaiting = turn.entrant.origins().stream()
                .filter(step ->
                        outermost.isPresent() && !outermost.get().origins().contains(step))
                .takeWhile(step -> step.waitsFor(turn.entrant.thread()))
                .toList();
        // A step may have ended since the check above, so check again once the steps are watched.
        if (!turn.awaiting.stream().allMatch(step -> step.watch(turn.desertion)) || !mayEnter(turn)) {
            turn.awaiting.forEach(step -> step.forget(turn.desertion));
            return false;
        }
        push(turn);
        return true;
    }

    /** Whether the inner exchange can never work beside the outer one, and so needs no turn of its own. */
    private static boolean isSame(ReentryTurn inner, ExchangeLineage outer) {
        return inner.entrant.exchangeId().equals(outer.exchangeId())
                || (!inner.entrant.isLateCopy() && inner.sharesUnitWith(outer));
    }

    @GuardedBy("this")
    private Optional<ReentryTurn> newestOfStep() {
        return openTurns.stream().filter(turn -> !turn.isCall).reduce((_, newer) -> newer);
    }

    @GuardedBy("this")
    private void push(ReentryTurn turn) {
        if (openTurns.isEmpty()) {
            vacant = new CompletableFuture<>();
        }
        turn.stay = turn;
        turn.entries = 1;
        turn.advancedNanos = clock.getAsLong();
        turn.awaitsWaiter = waitingCopies.containsKey(turn.entrant.exchangeId());
        openTurns.add(turn);
    }

    void admitNext() {
        closeIfEnded();
        // An admitted entrant may wait for a copy that stands behind it in the queue.
        for (ReentryTurn next = takeNext(); next != null; next = takeNext()) {
            next.tell(true);
        }
    }

    private synchronized @Nullable ReentryTurn takeNext() {
        if (!openTurns.isEmpty() && !openTurns.getLast().awaitsWaiter && yielding.isEmpty()) {
            // Only an entrant that the newest turn waits for can enter, and there is none. A search at each arrival and
            // each return would stall a split with thousands of waiting parts.
            return null;
        }
        for (ReentryTurn turn : waiting) {
            if (admit(turn)) {
                dequeue(turn);
                return turn;
            }
        }
        return null;
    }

    /** Whether the entrant has a turn of its own, and does not work as the holder or in an earlier turn. */
    public synchronized boolean isOpen(ReentryTurn turn) {
        return turn.equals(turn.stay);
    }

    /** Ends the wait, or gives back the entry if the turn has come. */
    public void cancel(ReentryTurn turn) {
        ReentryTurn stay;
        synchronized (this) {
            stay = dequeue(turn) ? null : turn.stay;
        }
        if (stay != null) {
            leave(stay);
        }
    }

    /** Gives back one entry of the exchange at the end of a block or in a release step, or all of them. */
    public void leave(ExchangeLineage exchange, boolean all) {
        if (isEntered()) {
            List<ReentryTurn> own = turnsOf(new ReentryTurn(exchange, false));
            if (all) {
                own.forEach(this::end);
            } else if (!own.isEmpty()) {
                leave(own.getLast());
            }
        }
    }

    private synchronized List<ReentryTurn> turnsOf(ReentryTurn asking) {
        return openTurns.stream()
                .filter(turn -> !turn.isCall && turn.waitsFor(asking) && isSame(asking, turn.entrant))
                .toList();
    }

    private void leave(ReentryTurn turn) {
        synchronized (this) {
            if (--turn.entries > 0) {
                return;
            }
        }
        end(turn);
    }

    public void end(ReentryTurn turn) {
        CompletableFuture<?> emptied;
        synchronized (this) {
            int depth = openTurns.indexOf(turn);
            if (depth == 0) {
                lastTurnEndNanos = clock.getAsLong();
            } else if (depth > 0) {
                openTurns.get(depth - 1).advancedNanos = clock.getAsLong();
            }
            emptied = openTurns.remove(turn) && openTurns.isEmpty() ? vacant : null;
            turn.awaiting.forEach(step -> step.forget(turn.desertion));
        }
        if (emptied != null) {
            emptied.complete(null);
        }
        admitNext();
    }

    /** Whether the holder waits for the exchange, so that the lock stays held for as long as the exchange waits. */
    public boolean waitsFor(ExchangeLineage exchange) {
        return holder().filter(exchange::keepsPaceWith).isPresent();
    }

    /**
     * Turns the waiters away if the lease has ended. A waiter calls this now and then, because no event tells that code
     * has released the lease directly.
     */
    public void closeIfEnded() {
        if (lease.hasEnded()) {
            turnAway();
        }
    }

    /**
     * Returns how many milliseconds of its timeout a waiter has left, which may be negative.
     *
     * @param isPatient whether the timeout begins again when a turn ahead ends, provided that the entrant is awaited
     */
    public synchronized long renewTimeout(ReentryTurn turn, Duration timeout, boolean isPatient) {
        if (isPatient && !turn.isCall && !openTurns.isEmpty() && lease.isInDoubt()) {
            turn.waitsSinceNanos = clock.getAsLong(); // The turn ahead pauses, so the step pauses with it.
        } else if (isPatient) {
            lastAdvanceBefore(turn)
                    .filter(advance -> advance - turn.waitsSinceNanos > 0)
                    .ifPresent(advance -> turn.waitsSinceNanos = advance);
        }
        return timeout.toMillis() - TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - turn.waitsSinceNanos);
    }

    /**
     * Returns when the last turn ahead of the entrant ended, or when the turn that waits for it opened. Empty if
     * neither the holder nor an open turn waits for the entrant.
     */
    @GuardedBy("this")
    private Optional<Long> lastAdvanceBefore(ReentryTurn turn) {
        for (int depth = openTurns.size() - 1; depth >= 0; depth--) {
            if (openTurns.get(depth).waitsFor(turn)) {
                return Optional.of(openTurns.get(depth).advancedNanos);
            }
        }
        return holder().filter(turn.entrant::keepsPaceWith).isPresent()
                ? Optional.of(lastTurnEndNanos)
                : Optional.empty();
    }

    /**
     * Blocks until the turn has its answer or the timeout is over. It waits on a latch, because a thread that waits on
     * a future may be made to run the route that depends on it.
     */
    public void await(ReentryTurn turn, Duration timeout, boolean isPatient) throws InterruptedException {
        CountDownLatch answered = new CountDownLatch(1);
        turn.answer().thenRun(answered::countDown);
        for (long left = timeout.toMillis();
                left > 0 && turn.isWaiting();
                left = renewTimeout(turn, timeout, isPatient)) {
            if (!answered.await(Math.min(left, LOOK_MILLIS), TimeUnit.MILLISECONDS)) {
                closeIfEnded();
            }
        }
    }

    /** Admits no exchange or call of a route any more, and forgets the holders. A transaction can still lend. */
    void close() {
        synchronized (this) {
            closed = true;
            holders.clear();
        }
        turnAway();
    }

    /** Tells present and later waiters to ask for the lock again. It keeps the holders, which an heir needs. */
    private void turnAway() {
        List<ReentryTurn> turnedAway;
        synchronized (this) {
            closed = true;
            turnedAway = List.copyOf(waiting);
            waiting.clear();
            yielding.clear();
            waitingCopies.clear();
        }
        turnedAway.forEach(turn -> turn.tell(false));
    }

    /** Whether the rule would let the entrant in now if the lease were valid. */
    public synchronized boolean wouldAdmit(ReentryTurn turn) {
        return mayEnter(turn);
    }

    /** Whether the entrant is the owner, or a copy for which that one waits. */
    public boolean isOwnerWaitingFor(ReentryTurn turn) {
        return owners().stream().anyMatch(turn.entrant::isWithin);
    }

    public boolean isOwner(@Nullable Object exchangeId) {
        return owners().stream().anyMatch(owner -> owner.exchangeId().equals(exchangeId));
    }

    /** Returns the holders that have not sent the lock on. */
    private synchronized List<ExchangeLineage> owners() {
        return holders.stream()
                .filter(holder -> !holder.isSender())
                .map(Holder::lineage)
                .toList();
    }

    /** Whether all holders have finished, and nobody has a turn. */
    public synchronized boolean hasNobody() {
        return openTurns.isEmpty() && holder().isEmpty();
    }

    /**
     * Whether each holder has finished, or runs in this very unit of work, as an earlier attempt of a fail-over has. A
     * copy that runs beside others has a stand-in for the unit, and so counts as another one.
     */
    synchronized boolean isLeftTo(@Nullable UnitOfWork unit) {
        return holders.stream().allMatch(holder -> holder.lineage().unit().is(unit));
    }

    /** Whether the lock has moved on from a holder that has yet to finish. */
    public synchronized boolean isHandedOn() {
        return holders.size() > 1;
    }

    /**
     * Returns how long an entrant waits for its turn: its timeout, or a second in place of zero if a sender may still
     * have the lock. The sender needs a moment to finish even if the send is its last step, so a caller that never
     * waits would fail by chance.
     */
    public Duration timeoutFor(Duration timeout, boolean isManual) {
        return timeout.isZero() && !isEntered() && (isManual || isHandedOn()) ? WAIT_FOR_SENDER : timeout;
    }

    /** Whether Java code of the calling thread has a turn. */
    synchronized boolean isLentToThisThread() {
        return openTurns.stream()
                .anyMatch(turn -> turn.isCall && turn.entrant.thread().equals(Thread.currentThread()));
    }

    /** Whether somebody has a turn. */
    public boolean isEntered() {
        return !vacant.isDone();
    }

    /** Completes when the turns that are open now have ended. */
    CompletableFuture<?> vacant() {
        return vacant;
    }
}
