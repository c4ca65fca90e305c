// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ShutdownStrategy;
import org.apache.camel.support.LifecycleStrategySupport;
import org.apache.camel.util.StopWatch;

/**
 * Subtracts our own wait from Camel's shutdown timeout, so that a stop takes one timeout in total.
 *
 * <p>No Camel release up to 4.22 makes this unnecessary.
 */
final class ShutdownTimeout extends LifecycleStrategySupport {

    /** Camel keeps a fifth, so that one hanging exchange does not use up the time of all other routes. */
    private static final int PARTS = 5;

    private final ShutdownStrategy shutdown;
    private final long timeout;
    private final TimeUnit unit;
    private final StopWatch watch = new StopWatch();

    private ShutdownTimeout(ShutdownStrategy shutdown) {
        this.shutdown = shutdown;
        this.timeout = shutdown.getTimeout();
        this.unit = shutdown.getTimeUnit();
    }

    static ShutdownTimeout of(CamelContext context) {
        return new ShutdownTimeout(context.getShutdownStrategy());
    }

    /** The time available before Camel starts to stop routes. */
    long spendableMillis() {
        long millis = unit.toMillis(timeout);
        return millis - millis / PARTS;
    }

    /** Gives Camel the remaining time for this stop only, because the context may restart. */
    void leaveTheRest(CamelContext context) {
        shutdown.setTimeout(Math.max(1, unit.toMillis(timeout) - watch.taken()));
        shutdown.setTimeUnit(TimeUnit.MILLISECONDS);
        context.addLifecycleStrategy(this);
    }

    @Override
    public void onContextStopped(CamelContext context) {
        shutdown.setTimeout(timeout);
        shutdown.setTimeUnit(unit);
        context.getLifecycleStrategies().remove(this);
    }
}
