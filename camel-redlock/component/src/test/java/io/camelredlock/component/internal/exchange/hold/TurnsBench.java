// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.copies.UnitReference;
import io.camelredlock.core.Lease;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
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
        first = new Actor(new DefaultExchange(context), null, null).hold();
    }

    private static Lease validLease() {
        return (Lease) Proxy.newProxyInstance(
                Lease.class.getClassLoader(), new Class<?>[] {Lease.class}, (lease, loss, none) -> Optional.empty());
    }

    /** An exchange with a unit of work of its own. */
    final class Actor implements ReentryTurns.Holder {

        final Exchange exchange;

        private final @Nullable Actor original;
        private final @Nullable StepInProgress madeBy;
        private final CompletableFuture<?> finished = new CompletableFuture<>();
        private @Nullable StepInProgress step;
        private @Nullable ExchangeLineage asHolder;

        private Actor(Exchange exchange, @Nullable Actor original, @Nullable StepInProgress madeBy) {
            this.exchange = exchange;
            this.original = original;
            this.madeBy = madeBy;
            exchange.getExchangeExtension().setUnitOfWork(new DefaultUnitOfWork(exchange));
        }

        private Actor hold() {
            asHolder = ExchangeLineage.of(exchange, step != null ? step : madeBy);
            turns.addHolder(this);
            return this;
        }

        /** Makes a part, and waits for it until {@link #stopWaiting}. */
        Actor split() {
            if (step == null) {
                step = StepInProgress.begin(
                        StepInProgress.Kind.PARTS, exchange, UnitReference.to(exchange.getUnitOfWork()), madeBy);
                step.freeThread();
            }
            return new Actor(exchange.copy(), this, step);
        }

        Actor sendToQueue() {
            Exchange queued = exchange.copy();
            return new Actor(queued, null, StepInProgress.cutOff(step, queued)).hold();
        }

        void stopWaiting() {
            if (step != null) {
                step.end(exchange);
            }
            step = null;
        }

        void finish() {
            stopWaiting();
            finished.complete(null);
        }

        @Override
        public ExchangeLineage lineage() {
            return Objects.requireNonNull(asHolder);
        }

        @Override
        public CompletableFuture<?> finished() {
            return finished;
        }

        @Override
        public boolean isSender() {
            return false;
        }

        /** Whether this is the other exchange, or that one waits for it. The product has no part in the answer. */
        boolean isWithin(Actor other) {
            return equals(other) || (original != null && madeBy == original.step && original.isWithin(other));
        }

        ReentryTurn ask() {
            return ask(false);
        }

        ReentryTurn ask(boolean isCall) {
            return turns.ask(ExchangeLineage.of(exchange, step != null ? step : madeBy), isCall, List.of());
        }
    }
}
