// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.exchange.source.ItemShare;
import io.camelredlock.component.internal.exchange.source.LockFailures;
import io.camelredlock.component.internal.exchange.source.SourceRoute;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.routes.NextHandler;
import io.camelredlock.component.internal.support.routes.Redelivery;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.component.internal.support.routes.StoringHandlers;
import io.camelredlock.core.LeaseLostException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.NamedNode;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.support.ExchangeHelper;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Returns an item to its source after one of {@link LockFailures}, which Camel's handlers would take for bad input. An
 * <i>item</i> is what a consumer has taken, such as a file or a message, and a <i>part</i> is a copy that the item's
 * exchange waits for. Each step has one instance. Thread-safe.
 *
 * <p>Camel has no single flag for "do not handle": a doCatch clears {@code redeliveryExhausted}, {@code rollbackOnly}
 * skips only the retries, {@code routeStop} also skips a doFinally, and strategies obey none of them. So it takes four
 * moves:
 *
 * <ol>
 *   <li>When a step fails, {@link NextHandler} says who would get the failure. A handler that names our exception gets
 *       it, and may keep the item.
 *   <li>Otherwise the failure is noted in the {@link ItemShare}, and {@code failureHandled} keeps it from a dead letter
 *       channel or an onException.
 *   <li>Each later step refuses a noted item, also in a doCatch or a fallback. A step that has hidden the failure, such
 *       as a split with a strategy, fails again as it ends. A doFinally, an onCompletion and handlers that pass the
 *       failure on still run. So do the other parts, if the route has a handler that names the failure.
 *   <li>{@link ItemAdvice} fails the item as it returns to its consumer. That alone would come after the commit of a
 *       transaction, and after a dead letter.
 * </ol>
 *
 * <p>Each return uses up a delivery of a JMS message. So in a {@linkplain ItemShare#mayBeStored late} one, a catch-all
 * that {@linkplain StoringHandlers stores} it counts as a handler that names our exception.
 *
 * <p>If the source only {@linkplain Redelivery#POSSIBLE may} deliver the item again, no handler or step is skipped. A
 * copy for which nobody waits has no share, so its handlers run as in plain Camel.
 */
public final class GiveBack {

    private static final Set<String> HANDLERS =
            Set.of("onException", "onCompletion", "doCatch", "doFinally", "intercept");

    private final SourceRoutes routes;
    private final NamedNode step;
    private final Predicate<Exchange> lossCheck;
    private final boolean isOutermost;
    private final boolean isCollected;
    private final boolean beginsHandler;
    private final boolean isInOnException;
    private final boolean hasRecipients;

    /** Whether the step belongs to a handler that a noted item must pass too. */
    private final boolean alwaysRuns;

    /** The innermost onException, doCatch or fallback around the step, unless the step always runs. */
    private final @Nullable NamedNode catchAll;

    /**
     * @param path the short names of the step and of those around it, from the inside out
     * @param lossCheck fails an exchange that has lost a lock and has not been told so
     */
    public GiveBack(CamelContext context, NamedNode step, List<String> path, Predicate<Exchange> lossCheck) {
        String parent = StepDefinitions.parentIn(path);
        this.routes = SourceRoutes.of(context);
        this.step = step;
        this.lossCheck = lossCheck;
        isOutermost = parent.equals("route");
        isCollected = parent.equals("aggregate") || parent.equals("resequence");
        beginsHandler = StepDefinitions.beginsHandler(step);
        isInOnException = path.contains("onException");
        hasRecipients = path.getFirst().equals("recipientList");
        alwaysRuns = alwaysRuns(step);
        catchAll = alwaysRuns ? null : StepDefinitions.handlerAround(step);
    }

    private static boolean alwaysRuns(@Nullable NamedNode block) {
        return block != null
                && ((HANDLERS.contains(block.getShortName()) && !NextHandler.hidesFailure(block))
                        || alwaysRuns(block.getParent()));
    }

    /**
     * Checks the exchange before the step. Returns the callback for the step, or null if it has failed the exchange.
     */
    public @Nullable AsyncCallback admit(Exchange exchange, AsyncCallback callback) {
        SourceRoute source = routes.find(exchange);
        if (source == null || !source.givesBack()) {
            return callback;
        }
        boolean isOfConsumer = isOutermost && source.route.equals(ExchangeHelper.getRoute(exchange));
        ItemShare share =
                source.origins.follow(exchange, !isOfConsumer && !isCollected).share();
        if (share == null) {
            return callback;
        }
        boolean runs = alwaysRuns || entersStoringHandler(exchange, share, source);
        Exception caught = beginsHandler && !runs ? caughtIn(exchange) : null;
        if (caught != null) { // no step has seen this failure, because it arose in the send to a recipient
            share.note(caught);
        }
        boolean mayRefuse = isCertain(source)
                && !runs
                && !share.isInHandler()
                && (isInOnException || !ErrorHandlerDetection.isAwaitedByErrorHandler(exchange));
        if (mayRefuse && refuses(exchange, share, source)) {
            return null;
        }
        if (runs) {
            share.enterHandler();
        }
        if (hasRecipients) {
            share.failureOfRecipient = null;
        }
        return done -> {
            try {
                if (runs) {
                    share.leaveHandler();
                }
                afterStep(exchange, share, source, mayRefuse);
            } finally {
                callback.done(done);
            }
        };
    }

    private static boolean isCertain(SourceRoute source) {
        return source.outlook.redelivery() == Redelivery.CERTAIN;
    }

    /** Whether the step belongs to a catch-all that may keep the item. Its first step withdraws the failure. */
    private boolean entersStoringHandler(Exchange exchange, ItemShare share, SourceRoute source) {
        if (catchAll == null
                || !(isInOnException ? routeMayStore(share, source) : share.mayBeStored())
                || !StoringHandlers.blockStores(catchAll, exchange)) {
            return false;
        }
        if (StepDefinitions.isFirstIn(catchAll, step) && !share.isInHandler() && caughtIn(exchange) != null) {
            share.withdraw();
        }
        return true;
    }

    /** Whether an onException or a dead letter channel may keep this exchange of the item, if it stores it. */
    private static boolean routeMayStore(ItemShare share, SourceRoute source) {
        return share.mayBeStored() && (share.whole == null || !StoringHandlers.mayDropParts(source.route));
    }

    private boolean refuses(Exchange exchange, ItemShare share, SourceRoute source) {
        Exception own = share.failure();
        Exception noted = own != null ? own : share.failureOfItem();
        // Once a part is left out for the failure of another, no handler can make the item whole. So the other parts
        // go on if a handler may yet keep the item.
        if (noted == null || (own == null && (share.mayBeStored() || source.outlook.mayBeKeptAfter(noted)))) {
            return false;
        }
        if (!(own == null ? share.noteForGood(noted) : share.note(noted))) {
            return false;
        }
        fail(exchange, noted);
        afterFailure(exchange, share, source);
        return true;
    }

    private void afterStep(Exchange exchange, ItemShare share, SourceRoute source, boolean mayRefuse) {
        Exception handled = takenByCatchAll(exchange, share, source);
        if (handled != null) { // beyond our sight, as behind a queue for which the step has waited
            share.noteForGood(handled);
        }
        Exception ofRecipient = hasRecipients ? share.failureOfRecipient : null;
        if (ofRecipient != null && LockFailures.in(exchange.getException()) == null) {
            share.note(ofRecipient);
        }
        Exception hidden = mayRefuse && !exchange.isFailed() ? share.failure() : null;
        if (hidden != null && share.note(hidden)) {
            fail(exchange, hidden);
        }
        if (exchange.isFailed()) {
            afterFailure(exchange, share, source);
        }
    }

    /** Returns the lock failure, if a catch-all that must not keep the item has handled the exchange for it. */
    static @Nullable Exception takenByCatchAll(Exchange exchange, ItemShare share, SourceRoute source) {
        boolean isHandled = Boolean.TRUE.equals(exchange.getExchangeExtension().getErrorHandlerHandled());
        Exception caught = isHandled ? caughtIn(exchange) : null;
        if (caught == null) {
            return null;
        }
        String route = Objects.toString(exchange.getProperty(ExchangePropertyKey.FAILURE_ROUTE_ID), "");
        boolean isStored = routeMayStore(share, source) && StoringHandlers.ofRouteStores(route, exchange);
        return !isStored && NextHandler.ofRoute(route, exchange) == NextHandler.CATCH_ALL ? caught : null;
    }

    private void fail(Exchange exchange, Exception noted) {
        ErrorHandlerDetection.forgetHandled(exchange);
        // The check also records the loss, so that it does not fail a doFinally too.
        if (!(noted instanceof LeaseLostException && lossCheck.test(exchange))) {
            ErrorHandlerDetection.failWithoutRedelivery(exchange, noted);
        }
    }

    /** Decides who gets the failure. Another exception does not free an item that is noted already. */
    private void afterFailure(Exchange exchange, ItemShare share, SourceRoute source) {
        Exception thrown = LockFailures.in(exchange.getException());
        Exception ours = thrown != null ? thrown : share.failure();
        if (ours == null) {
            return;
        }
        switch (thrown != null ? nextHandler(exchange, share, source) : NextHandler.CATCH_ALL) {
            case NAMED -> {
                share.withdraw();
                noteIfPartFails(exchange, share, ours);
            }
            case NONE -> noteIfPartFails(exchange, share, ours);
            case UNSKIPPED -> share.note(ours);
            case CATCH_ALL -> {
                if (share.note(ours) && isCertain(source)) {
                    // Camel's default error handler sets this flag too, and no other handler takes the failure then.
                    exchange.getExchangeExtension().setFailureHandled(true);
                }
            }
        }
    }

    /** A handler that meets a lock failure itself has stored nothing, and a dead letter channel would hide that. */
    private NextHandler nextHandler(Exchange failed, ItemShare share, SourceRoute source) {
        NextHandler next = NextHandler.of(step, failed);
        if (share.mayBeStored() && ErrorHandlerDetection.isAwaitedByErrorHandler(failed)) {
            return next == NextHandler.NONE ? NextHandler.UNSKIPPED : next;
        }
        boolean stores = next == NextHandler.CATCH_ALL
                && routeMayStore(share, source)
                && StoringHandlers.ofRouteStores(String.valueOf(ProcessorDefinitionHelper.getRouteId(step)), failed);
        return stores ? NextHandler.NAMED : next;
    }

    /**
     * Notes the failure if it outlasts the handlers and retries of a part, because a strategy or fallback may drop it.
     */
    private static void noteIfPartFails(Exchange part, ItemShare share, Exception failure) {
        ItemShare whole = share.whole;
        if (whole == null) {
            return;
        }
        part.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
            @Override
            public void onFailure(Exchange failed) {
                whole.note(failure);
            }

            @Override
            public boolean allowHandover() {
                return false;
            }
        });
    }

    private static @Nullable Exception caughtIn(Exchange exchange) {
        return LockFailures.in(exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT, Throwable.class));
    }
}
