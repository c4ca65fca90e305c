// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.activity.Lanes;
import io.camelredlock.component.internal.exchange.hold.HoldingExchange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.NamedNode;
import org.apache.camel.Processor;
import org.apache.camel.model.ExecutorServiceAwareDefinition;
import org.apache.camel.model.RecipientListDefinition;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.processor.Delayer;
import org.apache.camel.processor.Enricher;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.RoutingSlip;
import org.apache.camel.processor.SendDynamicProcessor;
import org.apache.camel.processor.SendProcessor;
import org.apache.camel.processor.StreamResequencer;
import org.apache.camel.processor.ThreadsProcessor;
import org.apache.camel.processor.Throttler;
import org.apache.camel.support.CamelContextHelper;
import org.jspecify.annotations.Nullable;

/** A step after which its exchange may go on in one of the {@link Lanes}. Thread-safe. */
public final class LaneStep {

    private final Object lane;

    private LaneStep(Object lane) {
        this.lane = lane;
    }

    /** Returns null for a step that leads into no lane that we know. */
    public static @Nullable LaneStep of(Processor step, NamedNode definition, CamelContext context) {
        Object lane = switch (definition) {
            case RecipientListDefinition<?> _ -> Lanes.REPLIES; // Camel wraps its processor in a pipeline.
            case ResequenceDefinition _ -> new Lanes.Resequencer(step, step instanceof StreamResequencer);
            default -> behind(step, sharedPool(definition, context).orElse(step));
        };
        return lane == null ? null : new LaneStep(lane);
    }

    /** Returns the executor that the application has given to the step, and perhaps to others too. */
    private static Optional<Object> sharedPool(NamedNode definition, CamelContext context) {
        if (!(definition instanceof ExecutorServiceAwareDefinition<?> step)) {
            return Optional.empty();
        }
        return Optional.<Object>ofNullable(step.getExecutorServiceBean())
                .or(() -> Optional.ofNullable(CamelContextHelper.parseText(context, step.getExecutorServiceRef()))
                        .map(name -> context.getRegistry().lookupByName(name))
                        .filter(ExecutorService.class::isInstance));
    }

    private static @Nullable Object behind(Processor step, Object pool) {
        return switch (step) {
            case SendProcessor send -> {
                String queue = Lanes.ofQueue(send.getDestination());
                yield queue == null && send.getDestination().isRemote() ? Lanes.REPLIES : queue;
            }
            case ThreadsProcessor threads -> threads.getExecutorService();
            case MulticastProcessor parts -> parts.isParallelProcessing() ? pool : null;
            case Delayer _, Throttler _ -> pool;
            case SendDynamicProcessor _, Enricher _, RoutingSlip _ -> Lanes.REPLIES;
            default -> null;
        };
    }

    /** Notes the thread of an exchange that has just begun, or has just entered a lane. */
    public static void noteThread(ExchangeWork work, Exchange exchange) {
        work.trail = work.trail.onThread(exchange);
    }

    /** Returns the lanes to which the thread of the exchange may belong. Call this on that thread. */
    public static Lanes.Position positionOf(Exchange exchange) {
        ExchangeWork work = ExchangeWork.find(exchange);
        return new Lanes.Position(exchange, work == null ? Lanes.Trail.NONE : work.trail);
    }

    /** Notes on the exchange and on its locks that it begins this step. Returns the callback for the step. */
    public AsyncCallback begin(ExchangeWork work, AsyncCallback callback) {
        Lanes.Visit visit = new Lanes.Visit(lane);
        work.trail = work.trail.into(visit);
        List<HoldingExchange> held = work.holders();
        if (held.isEmpty()) {
            return callback;
        }
        held.forEach(holder -> holder.activity.lanes.visits.add(visit));
        return done -> {
            held.forEach(holder -> holder.activity.lanes.leave(visit));
            callback.done(done);
        };
    }
}
