// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.component.internal.engine.CamelEngine;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.CamelEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to Camel's event notifiers in order, on a dedicated thread, because a notifier may block.
 * Thread-safe.
 */
final class EventPublisher {

    private static final Logger LOG = LoggerFactory.getLogger(EventPublisher.class);

    private final CamelContext context;
    private final ExecutorService thread;

    EventPublisher(CamelContext context, Object owner) {
        this.context = context;
        this.thread = context.getExecutorServiceManager().newThreadPool(owner, "RedlockEvents", CamelEngine.pool(1));
    }

    void publish(CamelEvent event) {
        try {
            thread.execute(() -> deliver(event));
        } catch (RejectedExecutionException closed) {
            LOG.debug("Dropped {}: the engine is closed", event, closed);
        }
    }

    /** Still delivers the events that are queued. */
    void close() {
        context.getExecutorServiceManager().shutdown(thread);
    }

    private void deliver(CamelEvent event) {
        try {
            context.getManagementStrategy().notify(event);
        } catch (Exception failure) {
            LOG.warn("An event notifier failed on {}", event, failure);
        }
    }
}
