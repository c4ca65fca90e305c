// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.StatefulService;
import org.apache.camel.Suspendable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, once in a term, that an orderly stop has cut an exchange short because Camel cannot suspend the route's
 * consumer. Many such consumers log nothing themselves. Thread-safe.
 */
final class CutExchangeWarning {

    private static final Logger LOG = LoggerFactory.getLogger(CutExchangeWarning.class);

    private final Route route;
    private final LongSupplier presentTerm;
    private final Predicate<Route> wasDelegateLeftOpen;
    private final AtomicLong warnedTerm = new AtomicLong();

    CutExchangeWarning(Route route, LongSupplier presentTerm, Predicate<Route> wasDelegateLeftOpen) {
        this.route = route;
        this.presentTerm = presentTerm;
        this.wasDelegateLeftOpen = wasDelegateLeftOpen;
    }

    /**
     * Looks at an exchange that leaves the route. The stop was orderly if the member still has the lease of that
     * exchange's term.
     */
    void check(Exchange exchange, long term) {
        if (exchange.getException() == null || presentTerm.getAsLong() != term) {
            return;
        }
        Optional<String> reason = reasonOfCut(exchange);
        if (reason.isPresent()
                && !ConsumerTable.profileOf(route.getEndpoint()).has(Trait.REDELIVERS)
                && warnedTerm.getAndSet(term) != term) {
            LOG.warn(
                    "Route '{}' stopped amid exchange {}, whose work may be lost unless the source delivers it again. {}",
                    route.getRouteId(),
                    exchange.getExchangeId(),
                    reason.get());
        }
    }

    /** Returns the reason with its fix. Empty unless the stop of a consumer that Camel cannot suspend is to blame. */
    private Optional<String> reasonOfCut(Exchange exchange) {
        boolean isInterrupted = exchange.getException(InterruptedException.class) != null;
        if (!RouteStopState.rejectsSteps(route)) {
            return isInterrupted && stopsFirst()
                    ? Optional.of("Its consumer interrupts the running step when it stops. Do the work on another"
                            + " thread, as the manual's table of sources shows for Debezium")
                    : Optional.empty();
        }
        if (!isInterrupted && exchange.getException(RejectedExecutionException.class) == null) {
            return Optional.empty();
        }
        if (RouteNamespaces.stopsByPolicy(route)) {
            return route.getConsumer() instanceof Suspendable || route.getShutdownRoute() == ShutdownRoute.Defer
                    ? Optional.empty()
                    : Optional.of("Camel cannot suspend its consumer. Replace its ClusteredRoutePolicy by master:");
        }
        return wasDelegateLeftOpen.test(route)
                ? Optional.of("Camel cannot suspend its consumer. Give the route a RedlockLeadershipPolicy with"
                        + " stopConsumerFirst=true")
                : Optional.empty();
    }

    /** Whether the delegate has begun to stop, although the steps still run. */
    private boolean stopsFirst() {
        return MasterDelegate.of(route).map(MasterDelegate::delegate).orElse(null) instanceof StatefulService delegate
                && !(delegate instanceof Suspendable)
                && (delegate.isStopping() || delegate.isStopped());
    }
}
