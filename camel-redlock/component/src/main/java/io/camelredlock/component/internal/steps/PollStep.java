// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import io.camelredlock.component.internal.outage.SourceRoutes;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.processor.DelegateAsyncProcessor;

/** Wraps a pollEnrich or poll, so that a failure of ours does not park the file that it has fetched. Thread-safe. */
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
