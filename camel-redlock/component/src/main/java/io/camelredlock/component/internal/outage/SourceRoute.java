// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.routes.MasterRoute;
import io.camelredlock.component.internal.routes.NamespaceRoutes;
import io.camelredlock.component.internal.routes.RouteStop;
import io.camelredlock.core.Ticker;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.spi.ShutdownStrategy;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * A route that consumes from a queue, topic, folder or table. It knows in which term of a leadership each running
 * exchange began. Thread-safe.
 */
final class SourceRoute {

    final OutageOutlook outlook;
    final Origins origins;
    final Route route;
    private final Map<String, Term> terms = new ConcurrentHashMap<>();

    SourceRoute(Route route, OutageOutlook outlook) {
        this.route = route;
        this.outlook = outlook;
        this.origins = new Origins(route.getRouteId());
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
                        && !skipsAfterTerm());
    }

    /** For the exchange that the consumer has created. Idempotent. */
    void beginTerm(Exchange exchange) {
        String id = String.valueOf(exchange.getExchangeId());
        if (!terms.containsKey(id)) {
            Leadership.of(route).map(leadership -> new Term(id, leadership)).ifPresent(term -> {
                terms.put(id, term);
                exchange.getExchangeExtension().addOnCompletion(term);
                if (term.token.isEmpty()) {
                    Leadership.pauseBeforeRefusal(route);
                }
            });
        }
    }

    /** Null unless the consumer has created the origin, and still waits for its outcome. */
    @Nullable
    Term termOf(Origin origin) {
        return terms.get(origin.exchangeId);
    }

    /**
     * Whether a pause would make the route of a former leader skip a record that fails now. A ClusteredRoutePolicy may
     * pause the consumer at any moment after the term. camel-master stops it instead, but a drain may have paused it.
     */
    boolean skipsAfterTerm() {
        if (outlook.consumer().lossWhilePaused().isEmpty()) {
            return false;
        }
        return NamespaceRoutes.isMaster(route)
                ? mayBePaused(MasterRoute.delegateOf(route))
                : NamespaceRoutes.stopsWithLeadership(route) || mayBePaused(route.getConsumer());
    }

    private static boolean mayBePaused(@Nullable Object consumer) {
        return consumer instanceof StatefulService known
                ? known.isSuspending() || known.isSuspended()
                : consumer != null;
    }

    /** The term of one exchange, which is forgotten when the consumer learns the outcome. */
    final class Term extends SynchronizationAdapter {

        private final String exchangeId;
        private final Leadership leadership;
        private final OptionalLong token;
        private volatile boolean lacksPart;

        private Term(String exchangeId, Leadership leadership) {
            this.exchangeId = exchangeId;
            this.leadership = leadership;
            this.token = leadership.token().get();
        }

        /** Whether the term is over, and a failure would now leave the item to the next leader. */
        boolean refuses() {
            return (token.isEmpty() || !token.equals(leadership.token().get())) && !skipsAfterTerm();
        }

        /** Whether a part of this exchange was refused. An aggregation strategy may have dropped that failure. */
        boolean lacksPartOf(Exchange exchange) {
            return lacksPart && exchangeId.equals(exchange.getExchangeId());
        }

        /** The rollback mark makes Camel skip its redeliveries. Nothing would clear it in a doTry. */
        void fail(Exchange exchange) {
            lacksPart = !exchangeId.equals(exchange.getExchangeId());
            LeadershipLostException lost = new LeadershipLostException(leadership.namespace(), route.getRouteId());
            Optional.ofNullable(exchange.getException()).ifPresent(lost::addSuppressed);
            exchange.setException(lost);
            if (!exchange.getProperty(ExchangePropertyKey.TRY_ROUTE_BLOCK, false, boolean.class)) {
                exchange.setRollbackOnly(true);
            }
        }

        @Override
        public void onDone(Exchange exchange) {
            terms.remove(exchangeId);
        }

        @Override
        public boolean allowHandover() {
            return false;
        }
    }
}
