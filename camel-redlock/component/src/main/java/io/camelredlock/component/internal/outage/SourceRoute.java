// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.internal.routes.RouteStop;
import io.camelredlock.core.Ticker;
import java.util.function.LongPredicate;
import org.apache.camel.Route;
import org.apache.camel.spi.ShutdownStrategy;
import org.jspecify.annotations.Nullable;

/** A route that consumes from a queue, topic, folder or table. Thread-safe. */
record SourceRoute(Route route, OutageOutlook outlook, Terms terms, Origins origins) {

    SourceRoute(Route route, OutageOutlook outlook) {
        this(route, outlook, new Terms(route, outlook.consumer()), new Origins(route.getRouteId()));
    }

    boolean isOf(@Nullable Route other) {
        return route.equals(other);
    }

    /** Returns how much longer the exchange may be held back. Call this on the thread of the step. */
    Limit limitFor(Origins.Trace trace, Ticker ticker) {
        Limit limit = trace.origin()
                .restOf(outlook.ofConsumer(), outlook.ofDelivery())
                .orShorter(TransactionLimits.ofThread(ticker));
        Moment transaction = trace.transaction();
        return transaction == null
                ? limit
                : limit.orShorter(outlook.ofTransactions().runningSince(transaction));
    }

    /** Tells one exchange, given the time in nanoseconds, whether a stop has ended its wait. */
    LongPredicate watchStop() {
        return new LongPredicate() {
            private @Nullable Long termEnded;

            @Override
            public boolean test(long now) {
                if (termEnded == null && hasLostLeadership()) {
                    termEnded = now;
                }
                return endsWait(termEnded == null ? null : now - termEnded);
            }
        };
    }

    private boolean hasLostLeadership() {
        return Leadership.of(route)
                .filter(leadership -> leadership.token().get().isEmpty())
                .isPresent();
    }

    /** camel-master stops its consumer without a time-out, and cannot start the next one until then. */
    private boolean endsWait(@Nullable Long sinceTerm) {
        if (RouteStop.rejectsSteps(route)) {
            return true;
        }
        boolean isClosing = RouteStop.closesConsumer(route);
        if (outlook.returnsAtStop()) {
            return isClosing || sinceTerm != null || RouteStop.of(route) != RouteStop.RUNNING;
        }
        ShutdownStrategy shutdown = route.getCamelContext().getShutdownStrategy();
        return (isClosing && shutdown.isTimeoutOccurred())
                || (sinceTerm != null
                        && sinceTerm >= shutdown.getTimeUnit().toNanos(shutdown.getTimeout())
                        && !terms.skipsAfterTerm());
    }
}
