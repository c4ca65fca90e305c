// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.activity;

import io.camelredlock.component.internal.exchange.copies.CopyUnitOfWork;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import java.lang.ref.WeakReference;
import java.util.function.BooleanSupplier;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.Synchronization;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Knows where an exchange that uses leases is, and whether it is at work. The copies that run under its leases count
 * too. Thread-safe.
 */
public final class ExchangeActivity {

    public final ExchangeLineage lineage;
    public final OpenSteps steps = new OpenSteps();
    public final Lanes lanes = new Lanes();
    public final RunningParts parts;

    /** The completion that reports the end of the exchange. Null before it is added, and after it has run. */
    private volatile @Nullable Synchronization completion;

    /**
     * The unit of work that has the completion. Asking Camel instead would search the completions of a whole batch. It
     * is null before the first step of a queued exchange, and after the end, when copies would keep it in the heap.
     */
    private volatile @Nullable UnitOfWork unit;

    private volatile boolean hasBegun;

    /** The exchange, while it has yet to come out of a queue. It is weak, because that queue may drop it. */
    private volatile @Nullable WeakReference<Exchange> queued;

    public ExchangeActivity(ExchangeLineage lineage, RunningParts parts) {
        this.lineage = lineage;
        this.parts = parts;
    }

    /** Adds the completion to the exchange. Whichever exchange has it from now on <i>owns</i> the leases. */
    public void endWith(Synchronization end, Exchange exchange) {
        completion = end;
        unit = exchange.getUnitOfWork();
        hasBegun = unit != null;
        exchange.getExchangeExtension().addOnCompletion(end);
    }

    public boolean isOwnedBy(Exchange exchange) {
        Synchronization end = completion;
        UnitOfWork own = unit;
        return end != null
                && (own != null
                        ? CopyUnitOfWork.isSameUnit(own, exchange.getUnitOfWork())
                        : exchange.getExchangeExtension().containsOnCompletion(end));
    }

    /** Whether the exchange runs in this very unit of work, and not beside others as a parallel part or late copy. */
    @SuppressWarnings("ReferenceEquality") // A stand-in equals the unit that it stands for.
    public boolean runsAloneIn(@Nullable UnitOfWork other) {
        return other != null && other == unit;
    }

    @Nullable
    public UnitOfWork unit() {
        return unit;
    }

    /** Notes the first step of a queued exchange, or of a copy that runs in its place for one of several consumers. */
    public void noteArrival(Exchange exchange) {
        if (unit != null || completion == null) {
            return;
        }
        if (isOwnedBy(exchange)) {
            unit = exchange.getUnitOfWork();
        } else if (!lineage.exchangeId().equals(exchange.getProperty(ExchangePropertyKey.CORRELATION_ID))) {
            return;
        }
        hasBegun = true;
        queued = null;
        lanes.arrive();
    }

    /** Returns a test whether the exchange is at work, and has not stalled since that test last ran. */
    public BooleanSupplier watch() {
        return steps.watch(() -> hasBegun);
    }

    /** Notes that the exchange is about to be put into the queue. */
    public void queueIn(Object lane, Exchange exchange) {
        queued = new WeakReference<>(exchange);
        lanes.queueIn(lane);
    }

    /** Whether the exchange waits in a queue that a started route reads. The answer may be a second old. */
    public boolean awaitsReader(long nowNanos) {
        WeakReference<Exchange> sent = queued;
        Exchange waiting = sent == null ? null : sent.get();
        return waiting != null && QueueBacklogs.willDeliver(waiting, nowNanos);
    }

    public void end() {
        queued = null;
        completion = null;
        unit = null;
        hasBegun = false;
    }
}
