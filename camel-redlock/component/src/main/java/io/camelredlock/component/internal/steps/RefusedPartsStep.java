// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import io.camelredlock.component.internal.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.camel.ExchangeCopyKinds;
import io.camelredlock.component.internal.camel.ProtectedExchangeProperty;
import io.camelredlock.component.internal.outage.SourceRoutes;
import io.camelredlock.core.LeaseLostException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * Fails an item if one of its parts has failed for a lost lock. A strategy or a fallback would drop that failure, and the source
 * would count the item as done. It acts only where the source delivers the item again. Thread-safe.
 */
final class RefusedPartsStep extends StepWrapper {

    /** The parts inherit this property from the exchange that waits for them. */
    private static final ProtectedExchangeProperty<AtomicReference<@Nullable LeaseLostException>> LOSS =
            new ProtectedExchangeProperty<>("CamelRedlockLossOfPart");

    private final SourceRoutes routes;
    private final LossCheck check;
    private final boolean isFallback;

    private RefusedPartsStep(Processor step, SourceRoutes routes, LossCheck check, boolean isFallback) {
        super(step);
        this.routes = routes;
        this.check = check;
        this.isFallback = isFallback;
    }

    /** Returns the step unchanged unless it waits for parts, or belongs to a fallback. */
    static Processor of(CamelContext context, List<String> path, Processor step, LossCheck check) {
        Processor watched = Set.of("split", "multicast", "recipientList", "enrich", "circuitBreaker")
                        .contains(path.get(0))
                ? new RefusedPartsStep(step, SourceRoutes.of(context), check, false)
                : step;
        // Camel makes the breaker the parent of its fallback's steps. Its other steps end before a loss is reported.
        String parent = path.stream()
                .skip(1)
                .filter(name -> !name.equals("doTry"))
                .findFirst()
                .orElse("");
        return Set.of("circuitBreaker", "onFallback").contains(parent)
                ? new RefusedPartsStep(watched, SourceRoutes.of(context), check, true)
                : watched;
    }

    /** Reports the loss to the exchange that waits for this part, unless a handler ends the failure first. */
    static void afterRefusal(Exchange part) {
        AtomicReference<@Nullable LeaseLostException> loss = LOSS.get(part);
        LeaseLostException lost = part.getException(LeaseLostException.class);
        if (loss != null && lost != null && ExchangeCopyKinds.isAwaited(part)) {
            part.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                @Override
                public void onFailure(Exchange failed) {
                    loss.set(lost);
                }
            });
        }
    }

    @Override
    public boolean process(Exchange exchange, AsyncCallback callback) {
        AtomicReference<@Nullable LeaseLostException> outer = LOSS.get(exchange);
        if (isFallback && outer != null && failsWith(outer.get(), exchange)) {
            callback.done(true);
            return true;
        }
        if (isFallback) {
            return super.process(exchange, callback);
        }
        if (!isWatched(exchange, outer != null)) {
            if (outer != null) {
                LOSS.set(exchange, null); // Nobody waits for the parts of a wire tap's copy.
            }
            return super.process(exchange, callback);
        }
        AtomicReference<@Nullable LeaseLostException> loss = new AtomicReference<>();
        LOSS.set(exchange, loss);
        return super.process(exchange, done -> {
            LOSS.set(exchange, outer);
            if (failsWith(loss.get(), exchange) || exchange.isFailed()) {
                afterRefusal(exchange);
            }
            callback.done(done);
        });
    }

    private boolean isWatched(Exchange exchange, boolean isInWatchedStep) {
        return (isInWatchedStep && ExchangeCopyKinds.isAwaited(exchange)) || routes.redeliversAfterLostLock(exchange);
    }

    private boolean failsWith(@Nullable LeaseLostException lost, Exchange exchange) {
        if (lost != null && exchange.getException(LeaseLostException.class) == null) {
            ErrorHandlerDetection.forgetHandled(exchange);
            // The check also records the loss, so that it does not fail a doFinally too.
            if (!check.refuses(exchange)) {
                LossCheck.fail(exchange, lost);
            }
        }
        return lost != null;
    }
}
