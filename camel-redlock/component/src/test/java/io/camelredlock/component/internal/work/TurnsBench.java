// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import io.camelredlock.component.internal.transaction.OrderedCompletion;
import io.camelredlock.core.Lease;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.camel.AsyncCallback;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.impl.engine.DefaultUnitOfWork;
import org.apache.camel.support.DefaultExchange;
import org.jspecify.annotations.Nullable;

/**
 * The turns under one lock, with exchanges that a test moves by hand, a clock that it sets, and a lease that never
 * ends.
 */
final class TurnsBench {

    final AtomicLong nanos = new AtomicLong();
    final ReentryTurns turns = new ReentryTurns(validLease(), nanos::get);
    final Actor first;

    TurnsBench(CamelContext context) {
        first = new Actor(new DefaultExchange(context), null).hold();
    }

    private static Lease validLease() {
        return (Lease) Proxy.newProxyInstance(
                Lease.class.getClassLoader(), new Class<?>[] {Lease.class}, (lease, loss, none) -> Optional.empty());
    }

    /** An exchange with a unit of work of its own. */
    final class Actor {

        final Exchange exchange;

        private final @Nullable Actor original;
        private final @Nullable AsyncCallback madeBy;
        private @Nullable AsyncCallback step;
        private @Nullable ExchangeEndReporter end;

        private Actor(Exchange exchange, @Nullable Actor original) {
            this.exchange = exchange;
            this.original = original;
            this.madeBy = original == null ? null : original.step;
            exchange.getExchangeExtension().setUnitOfWork(new DefaultUnitOfWork(exchange));
        }

        private Actor hold() {
            end = new ExchangeEndReporter(
                    OrderedCompletion.LOCKS_END, ExchangeLineage.of(exchange), false, ended -> {});
            turns.addHolder(end);
            return this;
        }

        /** Makes a part, and waits for it until {@link #stopWaiting}. */
        Actor split() {
            if (step == null) {
                StepInProgress.run(StepInProgress.Kind.PARTS, exchange, done -> {}, (same, callback) -> {
                    step = callback;
                    return false;
                });
            }
            return new Actor(exchange.copy(), this);
        }

        Actor sendToQueue() {
            Exchange queued = exchange.copy();
            StepInProgress.cutOff(queued);
            return new Actor(queued, null).hold();
        }

        void stopWaiting() {
            Optional.ofNullable(step).ifPresent(open -> open.done(false));
            step = null;
        }

        void finish() {
            stopWaiting();
            Optional.ofNullable(end).ifPresent(ExchangeEndReporter::finish);
        }

        /** Whether this is the other exchange, or that one waits for it. The product has no part in the answer. */
        boolean isWithin(Actor other) {
            return equals(other) || (original != null && madeBy == original.step && original.isWithin(other));
        }

        ReentryTurn ask() {
            return turns.askForStep(exchange);
        }
    }
}
