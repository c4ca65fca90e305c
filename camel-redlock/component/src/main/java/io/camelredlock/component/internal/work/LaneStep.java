// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import java.util.List;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.processor.Delayer;
import org.apache.camel.processor.Enricher;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.processor.RoutingSlip;
import org.apache.camel.processor.SendDynamicProcessor;
import org.apache.camel.processor.SendProcessor;
import org.apache.camel.processor.ThreadsProcessor;
import org.apache.camel.processor.Throttler;
import org.jspecify.annotations.Nullable;

/** A step after which its exchange may go on in one of the {@link Lanes}. Thread-safe. */
public final class LaneStep {

    private final Object lane;

    private LaneStep(Object lane) {
        this.lane = lane;
    }

    /** Returns null for a step that leads into no lane that we know. */
    public static @Nullable LaneStep of(Processor step) {
        Object lane = behind(step);
        return lane == null ? null : new LaneStep(lane);
    }

    private static @Nullable Object behind(Processor step) {
        if (step instanceof SendProcessor send) {
            String queue = Lanes.ofQueue(send.getDestination());
            return queue == null && send.getDestination().isRemote() ? Lanes.REPLIES : queue;
        } else if (step instanceof ThreadsProcessor threads) {
            return threads.getExecutorService();
        } else if (step instanceof MulticastProcessor parts) {
            return parts.isParallelProcessing() ? step : null;
        } else if (step instanceof Delayer || step instanceof Throttler) {
            return step;
        }
        boolean sendsAnywhere = step instanceof SendDynamicProcessor
                || step instanceof Enricher
                || step instanceof RecipientList
                || step instanceof RoutingSlip;
        return sendsAnywhere ? Lanes.REPLIES : null;
    }

    /** Notes on the exchange and on its locks that it begins this step. Returns the callback for the step. */
    public AsyncCallback begin(Exchange exchange, AsyncCallback callback) {
        Lanes.Visit visit = Lanes.enter(lane, exchange);
        List<ExchangeLocks> held = ExchangeLocks.seenBy(exchange);
        if (held.isEmpty()) {
            return callback;
        }
        held.forEach(locks -> locks.lanes.visits.add(visit));
        return done -> {
            held.forEach(locks -> locks.lanes.visits.remove(visit));
            callback.done(done);
        };
    }
}
