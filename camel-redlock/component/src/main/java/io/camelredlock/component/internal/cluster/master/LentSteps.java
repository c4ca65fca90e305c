// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.Service;
import org.apache.camel.support.AsyncProcessorConverterHelper;
import org.apache.camel.support.service.ServiceHelper;

/**
 * The steps of a route, as one delegate sees them. A consumer stops its processor with itself, but that reaches the
 * steps only at the end of its term. There the consumer chooses the moment: that of JMS first lets its message finish.
 */
record LentSteps(AsyncProcessor steps, BooleanSupplier hasTermEnded) implements AsyncProcessor, Service {

    /** A nested {@code master:} gets the real steps, because it must start and stop them with its own terms. */
    static Processor to(Endpoint source, Processor steps, BooleanSupplier hasTermEnded) {
        return RouteNamespaces.isMaster(source)
                ? steps
                : new LentSteps(AsyncProcessorConverterHelper.convert(steps), hasTermEnded);
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
        if (hasTermEnded.getAsBoolean()) {
            ServiceHelper.stopService(steps);
        }
    }

    @Override
    public void process(Exchange exchange) throws Exception {
        steps.process(exchange);
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        return steps.process(exchange, callback);
    }

    @Override
    public CompletableFuture<Exchange> processAsync(Exchange exchange) {
        return steps.processAsync(exchange);
    }
}
