// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.completion.WorkEnd;
import io.camelredlock.component.internal.exchange.hold.Hold;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;

/** Begins the work of ticks and keys in an exchange, and finds the {@link WorkEnd}s that are open there. */
public final class OpenWork {

    private OpenWork() {}

    /** Begins work that lasts for the rest of the exchange, unless {@link WorkEnd#endHere} is called. */
    public static WorkEnd ofExchange(Exchange exchange, WorkEnd.Listener listener) {
        return begin(exchange, listener, false);
    }

    /** Begins work that is confined to a block of steps. The caller must call {@link WorkEnd#leaveBlock} after them. */
    public static WorkEnd ofBlock(Exchange exchange, WorkEnd.Listener listener) {
        return begin(exchange, listener, true);
    }

    /** Begins the work of a tick, whose lease is released only after the listener has returned. */
    public static WorkEnd ofTick(Hold tick, Exchange exchange, WorkEnd.Listener listener) {
        CompletableFuture<?> recorded = new CompletableFuture<>();
        WorkEnd end = ofExchange(exchange, (outcome, failure) -> {
            try {
                listener.ended(outcome, failure);
            } finally {
                recorded.complete(null);
            }
        });
        tick.awaitWork(end, recorded);
        return end;
    }

    private static WorkEnd begin(Exchange exchange, WorkEnd.Listener listener, boolean confined) {
        WorkEnd work = new WorkEnd(
                exchange, listener, confined, ending -> ExchangeWork.of(ending).endingParts());
        ExchangeWork.of(exchange).addOutcome(work);
        return work.begin(exchange);
    }

    /** Returns the work that has begun in the exchange or in one of its originals. Some of it may have ended. */
    public static List<WorkEnd> in(Exchange exchange) {
        return ExchangeWork.outcomesOf(exchange);
    }

    /** Describes an exchange that is about to wait for other work. Call this on its thread. */
    public static WorkEnd.Dependent dependent(Exchange exchange) {
        return new WorkEnd.Dependent(CurrentTransaction.isOpen(exchange) ? Thread.currentThread() : null, in(exchange));
    }
}
