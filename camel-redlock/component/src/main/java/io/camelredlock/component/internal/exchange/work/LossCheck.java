// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.core.LeaseLostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Exchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails an exchange that has lost its lock, before one step, and tells it when to pause instead. A listener cannot do
 * this, because it would change an exchange that another thread is processing. Thread-safe.
 */
public final class LossCheck {

    private static final Logger LOG = LoggerFactory.getLogger(LossCheck.class);

    private final AtomicBoolean warned;

    public LossCheck(AtomicBoolean warned) {
        this.warned = warned;
    }

    /**
     * Returns leases in doubt whose loss would fail the step. Ask this before {@link #refusesStep}, or a doubt that
     * ends in a loss could slip between the two.
     */
    public List<Use> doubtsBefore(ExchangeWork work, StepFacts step, Exchange exchange) {
        List<Use> inDoubt = work.holders().isEmpty() || step.isForFailures() ? List.of() : SeenHolds.inDoubt(exchange);
        return inDoubt.isEmpty() || isInErrorHandler(work, step, exchange)
                ? List.of()
                : inDoubt.stream().filter(use -> concerns(use.hold(), exchange)).toList();
    }

    /** Like {@link #refuses}, but lets the steps of error handlers run. */
    public boolean refusesStep(ExchangeWork work, StepFacts step, Exchange exchange) {
        if (work.holders().isEmpty() || step.isForFailures()) {
            return false;
        }
        boolean refuses = !isInErrorHandler(work, step, exchange) && refuses(exchange);
        if (refuses) {
            HaltedWork.afterStep(exchange);
        }
        return refuses;
    }

    private static boolean isInErrorHandler(ExchangeWork work, StepFacts step, Exchange exchange) {
        if (!step.isOfHandler()) {
            HandlerSteps.beforeOrdinaryStep(work, exchange);
        }
        return HandlerSteps.isInErrorHandler(exchange);
    }

    /** The steps of onCompletion must run even if the route has lost a lock, unless they acquired it themselves. */
    private static boolean concerns(Hold lock, Exchange exchange) {
        return lock.isOfCompletion() || !ErrorHandlerDetection.isInCompletion(exchange);
    }

    /** Fails the exchange if it has lost a lock, and returns whether it did. */
    public boolean refuses(Exchange exchange) {
        List<Hold> lost = SeenHolds.lost(exchange);
        Optional<LeaseLostException> loss = lost.isEmpty() ? Optional.empty() : takeUnreported(lost, exchange);
        if (loss.isEmpty()) {
            warnOfCopy(exchange);
            return false;
        }
        ErrorHandlerDetection.failWithoutRedelivery(exchange, loss.get());
        return true;
    }

    /**
     * Returns a loss that the exchange has not failed with yet, and records it. The same loss counts again if Camel
     * redelivers the step that reported it, or a step around that one.
     */
    private Optional<LeaseLostException> takeUnreported(List<Hold> lost, Exchange exchange) {
        ExchangeWork work = ExchangeWork.of(exchange);
        ReportedLosses reported = work.reportedLosses;
        boolean again = reported.by() != null
                && ((reported.by() == this && exchange.getMessage().getHeader(Exchange.REDELIVERED) != null)
                        || redeliveries(exchange) > reported.redeliveries());
        for (Hold lock : lost) {
            Optional<LeaseLostException> loss = concerns(lock, exchange) ? lock.loss() : Optional.empty();
            if (loss.isPresent() && (again || !reported.holds().contains(lock))) {
                work.reportedLosses = reported.and(lock, this, redeliveries(exchange));
                return loss;
            }
        }
        return Optional.empty();
    }

    private static int redeliveries(Exchange exchange) {
        return exchange.getMessage().getHeader(Exchange.REDELIVERY_COUNTER) instanceof Integer count ? count : 0;
    }

    /** Warns once that a copy has outlived the lock of its original. */
    private void warnOfCopy(Exchange exchange) {
        boolean outlives = !warned.get() && SeenHolds.outlivesOriginal(exchange) && !HandlerSteps.isInHandler(exchange);
        if (outlives && warned.compareAndSet(false, true)) {
            LOG.warn(
                    "Exchange {} continues after its lock was released: copies made by wireTap or aggregate do not"
                            + " keep the lock of the original. That is harmless for a note, or other work that needs no"
                            + " lock. This warning appears only once",
                    exchange.getExchangeId());
        }
    }
}
