// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import io.camelredlock.component.internal.exchange.outage.SourceRoutes;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/**
 * Wraps a pollEnrich or poll, and guards the file that it has fetched. If the exchange later fails through a lost lease
 * or an outage, {@code moveFailed} would move that good file to the folder for bad ones. With the guard, the file stays
 * where it is, and is fetched again. Thread-safe.
 */
final class PollStep extends DelegateAsyncProcessor {

    private final SourceRoutes routes;

    PollStep(Processor poll, SourceRoutes routes) {
        super(poll);
        this.routes = routes;
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        return super.process(exchange, done -> {
            try {
                routes.guardPolledFiles(exchange);
            } finally {
                callback.done(done);
            }
        });
    }
}
