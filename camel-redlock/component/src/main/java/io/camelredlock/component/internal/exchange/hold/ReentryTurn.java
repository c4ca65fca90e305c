// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * The request of a step or of Java code to re-enter a held lock, and then the time for which it works under that lock.
 * The one who asks is the <i>entrant</i>, and {@link ReentryTurns} decides when it may enter. Thread-safe.
 */
public final class ReentryTurn {

    private static final AtomicLong REQUESTS = new AtomicLong();

    private final long arrival = REQUESTS.incrementAndGet();
    private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    private final CompletableFuture<?> deserted = new CompletableFuture<>();

    public final ExchangeLineage entrant;

    /**
     * The entrant's unit of work. This is a strong reference, so that the garbage collector cannot change a decision.
     */
    final @Nullable UnitOfWork unit;

    /** Whether Java code asks, whose turn belongs to its thread. */
    public final boolean isCall;

    /** Runs if one of the {@link #awaiting} steps stops waiting for the entrant. */
    final Runnable desertion = () -> deserted.complete(null);

    /**
     * The open turn in which the entrant works: this one, or an earlier one of its exchange. Null while it waits, and
     * if it has entered as the holder, which needs no turn.
     */
    @Nullable
    ReentryTurn stay;

    /** What the entrant and the senders that wait for it have queued. It enters only after that work. */
    List<QueuedWork> queuedFirst = List.of();

    /** How many entries work in this turn. */
    int entries;

    /** The steps in which the holder of the lock waits for the exchange that asks. */
    List<StepInProgress> awaiting = List.of();

    /**
     * Whether this turn's entrant may be waiting for another entrant that is still in the queue. Only such a one can
     * enter before this turn ends.
     */
    boolean awaitsWaiter;

    /** When this turn opened, or when a turn directly within it last ended. */
    long advancedNanos;

    /**
     * When the timeout of the wait began: at the request, and again whenever the waiter sees that a turn ahead has
     * ended.
     */
    long waitsSinceNanos;

    public ReentryTurn(ExchangeLineage entrant, boolean isCall) {
        this.entrant = entrant;
        this.unit = entrant.unit().get();
        this.isCall = isCall;
    }

    /** Completes with true when the entrant may work, and with false when it must ask for the lock again. */
    public CompletionStage<Boolean> answer() {
        return answer;
    }

    public boolean isAdmitted() {
        return answer.getNow(false);
    }

    public boolean isWaiting() {
        return !answer.isDone();
    }

    void tell(boolean admitted) {
        answer.complete(admitted);
    }

    /** Completes if the holder stops waiting during this turn, on the thread that ends its step. */
    public CompletionStage<?> deserted() {
        return deserted;
    }

    /** Whether other exchanges may run in the entrant's unit of work at the same time. */
    @SuppressWarnings("ReferenceEquality")
    public boolean runsBesideOthers() {
        return entrant.isLateCopy() || (unit != null && CopyUnitOfWork.behind(unit) != unit);
    }

    /**
     * Whether the entrant runs in one unit of work with the other exchange. {@link ParallelParts} gives each parallel
     * part a stand-in for the shared unit, so this compares by identity and counts those as different.
     */
    boolean sharesUnitWith(ExchangeLineage other) {
        return unit != null && other.unit().is(unit);
    }

    /**
     * Whether the entrant waits for the other one, which may therefore work within this turn. A call waits for the
     * later calls of its thread, and for the steps of the routes that it calls. A step waits for its own exchange, and
     * for the copies that this makes, such as the parts of a split.
     */
    boolean waitsFor(ReentryTurn other) {
        ExchangeLineage inner = other.entrant;
        if (isCall) {
            // A step frees its thread while it waits, so one that asked there before the call is not nested in it.
            boolean isNested = entrant.thread().equals(inner.thread()) && other.arrival > arrival;
            return isNested || (!other.isCall && inner.isWithin(entrant));
        }
        // Sequential parts that share a unit of work have no end of their own, so they inherit each other's turn.
        return inner.isWithin(entrant)
                || (!entrant.isLateCopy() && other.sharesUnitWith(entrant) && inner.keepsPaceWith(entrant));
    }
}
