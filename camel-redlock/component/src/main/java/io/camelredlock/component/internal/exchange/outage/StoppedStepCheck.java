// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.internal.exchange.source.ExchangeTerms;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.exchange.transaction.CurrentTransaction;
import io.camelredlock.component.internal.support.camel.StatelessAdvice;
import io.camelredlock.component.internal.support.routes.NextHandler;
import io.camelredlock.component.internal.support.routes.Redelivery;
import io.camelredlock.component.internal.support.routes.RouteChannels;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.RollbackExchangeException;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;

/**
 * Sees the failures after a term that {@link EndedTermCheck} cannot see, because they arise outside a step.
 * Thread-safe.
 *
 * <p>{@code master:} stops the error handler around each step of a former leader, and that handler then rejects every
 * exchange. The error handler of a split would take the rejected part for bad input, and a strategy would drop it.
 *
 * <p>Camel's default error handler even rejects an exchange whose step has just succeeded. For a file that is still in
 * its folder, this check takes that back. Any further step is refused, and after its last step the file is done. A step
 * in a transaction stays rejected, because the rollback keeps it from committing beside the next leader.
 */
record StoppedStepCheck(Function<Exchange, @Nullable SourceRoute> sources) implements StatelessAdvice {

    /** Marks an exchange from the end of a successful step until {@link #leave}. */
    private static final String HAS_SUCCEEDED = "CamelRedlockLateSuccess";

    /** Notes the result of a step of the source's route, before its error handler sees it. */
    static void noteResult(Exchange exchange, ExchangeTerms.ExchangeTerm term) {
        if (!exchange.isFailed() && term.refuses() && !CurrentTransaction.isOpen(exchange) && term.hasFileInFolder()) {
            exchange.setProperty(HAS_SUCCEEDED, true);
        } else {
            exchange.removeProperty(HAS_SUCCEEDED);
        }
    }

    /** Adds the check around each step that the route's consumer waits for. Call this before that consumer starts. */
    void attachTo(Route route) {
        RouteChannels.ofAwaitedWork(route).stream()
                .filter(channel -> channel.getAdvice(StoppedStepCheck.class) == null)
                .forEach(channel -> channel.addAdvice(this));
    }

    @Override
    public void leave(Exchange exchange) {
        if (exchange.removeProperty(HAS_SUCCEEDED) != null && isRejected(exchange)) {
            exchange.setException(null);
        }
        SourceRoute source = exchange.isFailed() ? sources.apply(exchange) : null;
        ExchangeTerms.ExchangeTerm term = source == null
                ? null
                : source.terms.termOf(source.origins.follow(exchange, true).origin());
        if (source == null || term == null || !term.refuses()) {
            return;
        }
        if (standsForRefusal(exchange)) {
            term.fail(exchange);
        } else {
            term.noteFailureOf(exchange);
        }
        if (source.outlook.redelivery() == Redelivery.CERTAIN
                && NextHandler.ofRoute(source.route.getRouteId(), exchange) != NextHandler.NAMED) {
            exchange.getExchangeExtension().setFailureHandled(true); // keeps it from the error handler of a part
        }
    }

    private static boolean standsForRefusal(Exchange failed) {
        if (failed.getException() instanceof RollbackExchangeException) { // as from a doCatch with rollback()
            return failed.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT) instanceof LeadershipLostException;
        }
        return isRejected(failed);
    }

    /** In a forced stop, the rejection tells ExchangeHolds that the work may still be running, so it must stay. */
    private static boolean isRejected(Exchange failed) {
        return failed.getException() instanceof RejectedExecutionException
                && !failed.getContext().getShutdownStrategy().isForceShutdown();
    }
}
