// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.ProtectedExchangeProperty;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.spi.AsyncProcessorAwaitManager;
import org.apache.camel.support.AsyncProcessorSupport;
import org.apache.camel.support.PluginHelper;

/**
 * Gives Quartz its thread back when an exchange reaches {@code oncePerTick}. Thread-safe.
 *
 * <p>camel-quartz blocks one of its ten threads until the exchange completes, so ten waiting ticks would hold up all
 * other jobs. It blocks in the context's await manager. This class wraps that manager, and ends the wait early for
 * these exchanges only. They continue like those of a timer. No Camel release up to 4.22 makes this unnecessary.
 */
record QuartzThreadRelease(AsyncProcessorAwaitManager manager) implements AsyncProcessorAwaitManager {

    private static final ProtectedExchangeProperty<WakeUp> WAKE_UP =
            new ProtectedExchangeProperty<>("CamelRedlockQuartzThread");

    public static synchronized void addTo(CamelContext context) {
        AsyncProcessorAwaitManager present = PluginHelper.getAsyncProcessorAwaitManager(context);
        if (!(present instanceof QuartzThreadRelease)) {
            context.getCamelContextExtension()
                    .addContextPlugin(AsyncProcessorAwaitManager.class, new QuartzThreadRelease(present));
        }
    }

    /** Lets the Quartz thread that started the exchange return, as soon as the exchange leaves that thread. */
    public static void release(Exchange exchange) {
        WakeUp wakeUp = WAKE_UP.get(exchange);
        if (wakeUp != null) {
            wakeUp.done(false);
        }
    }

    /** Returns the message with which Quartz started the exchange, whatever the route has replaced or removed since. */
    static Message firstMessage(Exchange exchange) {
        WakeUp wakeUp = WAKE_UP.get(exchange);
        return wakeUp == null ? exchange.getMessage() : wakeUp.first();
    }

    /** Whether Quartz has started the exchange, in this route or an earlier one. */
    static boolean isFromQuartz(Exchange exchange) {
        return WAKE_UP.get(exchange) != null;
    }

    @Override
    public void process(AsyncProcessor route, Exchange exchange) {
        Endpoint from = exchange.getFromEndpoint();
        // If the exchange has a wakeUp already, this wait is that of a later step, which needs its result on this
        // thread.
        if (from == null
                || !EndpointInspector.isOf(from, "quartz")
                || WAKE_UP.get(exchange) != null
                || exchange.getUnitOfWork() != null) {
            manager.process(route, exchange);
            return;
        }
        manager.process(
                new AsyncProcessorSupport() {
                    @Override
                    public boolean process(Exchange fired, AsyncCallback callback) {
                        WakeUp wakeUp = new WakeUp(callback, new AtomicBoolean(), fired.getIn());
                        WAKE_UP.set(fired, wakeUp);
                        return route.process(fired, wakeUp);
                    }
                },
                exchange);
    }

    /** Wakes the Quartz thread once. */
    private record WakeUp(AsyncCallback callback, AtomicBoolean woken, Message first) implements AsyncCallback {

        @Override
        public void done(boolean sync) {
            if (woken.compareAndSet(false, true)) {
                callback.done(sync);
            }
        }
    }

    @Override
    public int size() {
        return manager.size();
    }

    @Override
    public Collection<AwaitThread> browse() {
        return manager.browse();
    }

    @Override
    public void interrupt(String exchangeId) {
        manager.interrupt(exchangeId);
    }

    @Override
    public void interrupt(Exchange exchange) {
        manager.interrupt(exchange);
    }

    @Override
    public boolean isInterruptThreadsWhileStopping() {
        return manager.isInterruptThreadsWhileStopping();
    }

    @Override
    public void setInterruptThreadsWhileStopping(boolean interrupt) {
        manager.setInterruptThreadsWhileStopping(interrupt);
    }

    @Override
    public Statistics getStatistics() {
        return manager.getStatistics();
    }

    @Override
    public void start() {
        manager.start();
    }

    @Override
    public void stop() {
        manager.stop();
    }
}
