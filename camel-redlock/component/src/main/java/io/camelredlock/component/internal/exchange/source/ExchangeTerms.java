// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Knows in which term of a leadership each running exchange of one route began, so that {@code EndedTermCheck} can fail
 * those of an ended term. Thread-safe.
 */
public final class ExchangeTerms {

    private final Route route;
    private final RouteOutageRisks outageRisks;
    private final Map<String, ExchangeTerm> terms = new ConcurrentHashMap<>();

    ExchangeTerms(Route route, RouteOutageRisks outageRisks) {
        this.route = route;
        this.outageRisks = outageRisks;
    }

    /** Records the present term for an exchange that the consumer has created. A second call does nothing. */
    public void beginTerm(Exchange exchange, ItemShare item) {
        String id = String.valueOf(exchange.getExchangeId());
        if (!terms.containsKey(id)) {
            RouteLeadership.of(route)
                    .map(leadership -> new ExchangeTerm(id, leadership, item, ListedFile.of(route, exchange)))
                    .ifPresent(term -> {
                        terms.put(id, term);
                        exchange.getExchangeExtension().addOnCompletion(term);
                        if (term.token.isEmpty()) {
                            RouteLeadership.pauseBeforeRefusal(route);
                        }
                    });
        }
    }

    /**
     * Returns the term in which the exchange began. Null unless the consumer has created it, and still waits for its
     * outcome.
     */
    @Nullable
    public ExchangeTerm termOf(ExchangeOrigin origin) {
        return terms.get(origin.exchangeId);
    }

    /**
     * Whether the consumer of a former leader would skip a record that fails now, because it may be paused. A
     * ClusteredRoutePolicy may pause the consumer at any moment after the term. {@code master:} stops it instead, but a
     * drain may have paused it.
     */
    public boolean skipsAfterTerm() {
        if (outageRisks.consumer().lossWhilePaused().isEmpty()) {
            return false;
        }
        return RouteNamespaces.isMaster(route)
                ? mayBePaused(MasterRouteShutdown.delegateOf(route))
                : RouteNamespaces.stopsWithLeadership(route) || mayBePaused(route.getConsumer());
    }

    private static boolean mayBePaused(@Nullable Object consumer) {
        return consumer instanceof StatefulService known
                ? known.isSuspending() || known.isSuspended()
                : consumer != null;
    }

    /** The term of one exchange, which is forgotten when the consumer learns the outcome. */
    public final class ExchangeTerm extends SynchronizationAdapter {

        private final String exchangeId;
        private final RouteLeadership leadership;
        private final OptionalLong token;
        private final ItemShare item;
        private final Optional<ListedFile> file;

        private ExchangeTerm(String exchangeId, RouteLeadership leadership, ItemShare item, Optional<ListedFile> file) {
            this.file = file;
            this.item = item;
            this.exchangeId = exchangeId;
            this.leadership = leadership;
            this.token = leadership.token().get();
        }

        /** Whether the term is over, and a failure would now leave the item to the next leader. */
        public boolean refuses() {
            return (token.isEmpty() || !token.equals(leadership.token().get())) && !skipsAfterTerm();
        }

        /** Whether the item is a local file that still lies where its route has found it. */
        public boolean hasFileInFolder() {
            return file.filter(ListedFile::isInFolder).isPresent();
        }

        /** Makes the item fail after its present step, if the exchange is one of its parts. */
        public void noteFailureOf(Exchange exchange) {
            if (!exchangeId.equals(exchange.getExchangeId())) {
                item.noteForGood(new LeadershipLostException(leadership.namespace(), route.getRouteId()));
            }
        }

        /** Fails the exchange with a LeadershipLostException. No handler can keep its item then. */
        public void fail(Exchange exchange) {
            LeadershipLostException lost = new LeadershipLostException(leadership.namespace(), route.getRouteId());
            Optional.ofNullable(exchange.getException()).ifPresent(lost::addSuppressed);
            item.noteForGood(lost);
            ErrorHandlerDetection.forgetHandled(exchange);
            ErrorHandlerDetection.failWithoutRedelivery(exchange, lost);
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
