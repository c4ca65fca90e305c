// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.activity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/**
 * The steps that an exchange and its copies have begun under its locks. They tell whether that work has
 * <i>stalled</i>, because Camel drops some exchanges in mid-route without a word. Thread-safe.
 *
 * <p>Work has stalled if no step has begun or ended since the last look, none has a thread, and all that is left is:
 *
 * <ul>
 *   <li>in the queue of {@code threads}, whose pool may have discarded it
 *   <li>in a step of a stopped route, whose pools may have been shut down
 *   <li>in an error handler that has planned no redelivery, because an Error may have ended that handler
 * </ul>
 *
 * <p>Any other wait counts as work, such as one for a reply, a delay or a redelivery.
 */
public final class OpenSteps {

    private static final int FIRST_SWEEP = 16;

    /** The failure with which the latest step has ended. */
    private record Failure(
            WeakReference<Exchange> exchange,
            Exception exception,
            int redeliveries,
            String exchangeId,
            @Nullable StepInProgress origin) {

        /** Whether a handler has taken the failure, or will repeat the step. */
        boolean isSeenTo() {
            Exchange failed = exchange.get();
            return (failed != null && !exception.equals(failed.getException())) || willBeRepeated();
        }

        boolean willBeRepeated() {
            Exchange failed = exchange.get();
            try {
                return failed != null && redeliveriesOf(failed) > redeliveries;
            } catch (RuntimeException changedMeanwhile) {
                return true;
            }
        }

        /**
         * Whether an error handler has begun with the failure, and has not passed it on. Once it has, code may work
         * without a step, such as the next recipient or a strategy. A failed exchange that has left the heap is stuck
         * for good, unless it was a copy whose original is still in its step, and has merely dropped it.
         */
        boolean isLeftInHandler() {
            Exchange failed = exchange.get();
            if (failed == null) {
                return origin == null || origin.hasStopped();
            }
            return exception.equals(failed.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT))
                    && !failed.getExchangeExtension().isErrorHandlerHandledSet();
        }
    }

    /** In the order of their beginning. Ended steps stay until a later one begins. */
    @GuardedBy("this")
    private final List<StepInProgress> steps = new ArrayList<>(2);

    /** For each of the steps, whether Camel may never end it. A record for both would cost every step an object. */
    @GuardedBy("this")
    private final List<BooleanSupplier> mayDrop = new ArrayList<>(2);

    @GuardedBy("this")
    private int sweepAt = FIRST_SWEEP;

    @GuardedBy("this")
    private long moves;

    @GuardedBy("this")
    private @Nullable Failure failure;

    public synchronized void begin(StepInProgress step, BooleanSupplier mayDropExchange) {
        moves++;
        failure = null;
        while (!steps.isEmpty() && steps.getLast().hasStopped()) {
            steps.removeLast();
            mayDrop.removeLast();
        }
        if (steps.size() >= sweepAt) { // Parallel parts end in any order.
            sweep();
        }
        steps.add(step);
        mayDrop.add(mayDropExchange);
    }

    private synchronized void sweep() {
        int open = 0;
        for (int i = 0; i < steps.size(); i++) {
            if (!steps.get(i).hasStopped()) {
                steps.set(open, steps.get(i));
                mayDrop.set(open, mayDrop.get(i));
                open++;
            }
        }
        steps.subList(open, steps.size()).clear();
        mayDrop.subList(open, mayDrop.size()).clear();
        sweepAt = FIRST_SWEEP + 2 * open;
    }

    public void end(Exchange exchange, @Nullable StepInProgress origin) {
        Exception exception = exchange.getException();
        note(
                exception == null
                        ? null
                        : new Failure(
                                new WeakReference<>(exchange),
                                exception,
                                redeliveriesOf(exchange),
                                exchange.getExchangeId(),
                                origin));
    }

    private synchronized void note(@Nullable Failure latest) {
        moves++;
        failure = latest;
    }

    private static int redeliveriesOf(Exchange exchange) {
        return exchange.getIn().getHeader(Exchange.REDELIVERY_COUNTER) instanceof Integer count ? count : 0;
    }

    /** Returns a test whether an exchange is at work, and has not stalled since that test last ran. */
    BooleanSupplier watch(BooleanSupplier isAnyAtWork) {
        AtomicLong seen = new AtomicLong(-1);
        return () -> isAnyAtWork.getAsBoolean() && !hasStalled(seen);
    }

    /**
     * Collects the exchanges that may be stuck, from the innermost step outwards. An original that waits for such an
     * exchange is stuck too. One open step that is not shows that the work goes on.
     */
    private synchronized boolean hasStalled(AtomicLong seen) {
        if (seen.getAndSet(moves) != moves || (failure != null && failure.isSeenTo())) {
            return false;
        }
        Set<String> stuck = new HashSet<>();
        if (failure != null && failure.isLeftInHandler()) {
            addStuck(failure.exchangeId(), failure.origin(), stuck);
        }
        for (int i = steps.size() - 1; i >= 0; i--) {
            StepInProgress step = steps.get(i);
            if (!step.hasStopped()) {
                if (step.hasThread()
                        || (!stuck.contains(step.exchangeId())
                                && !mayDrop.get(i).getAsBoolean())) {
                    return false;
                }
                addStuck(step.exchangeId(), step.origin(), stuck);
            }
        }
        return !stuck.isEmpty();
    }

    private static void addStuck(String exchangeId, @Nullable StepInProgress origin, Set<String> stuck) {
        stuck.add(exchangeId);
        for (StepInProgress step = origin; step != null && !step.hasStopped(); step = step.origin()) {
            stuck.add(step.exchangeId());
        }
    }
}
