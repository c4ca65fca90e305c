// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.engine.CamelEngine;
import io.camelredlock.component.internal.lock.ComponentLocks;
import io.camelredlock.component.internal.lock.EndpointStep;
import io.camelredlock.component.internal.lock.LockCall;
import io.camelredlock.component.internal.lock.LockOperations;
import io.camelredlock.component.internal.lock.LockPurpose;
import io.camelredlock.component.internal.lock.LockRules;
import io.camelredlock.component.internal.lock.LockSettings;
import io.camelredlock.component.internal.lock.ResultHeaders;
import io.camelredlock.component.internal.lock.StepResult;
import io.camelredlock.core.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.Route;
import org.apache.camel.StatefulService;
import org.jspecify.annotations.Nullable;

/** The step {@code oncePerTick}: the exchange continues on the member that runs the tick, and ends on the others. */
public final class TickStep implements EndpointStep {

    private static final Duration STOP_CHECK = Duration.ofMillis(500);

    private final LockSettings settings;
    private final @Nullable Long period;
    private final ComponentLocks locks;
    private final WaitingTicks ticks;

    public TickStep(LockSettings settings, @Nullable Long period, ComponentLocks locks, WaitingTicks ticks) {
        this.settings = settings;
        this.period = period;
        this.locks = locks;
        this.ticks = ticks;
    }

    @Override
    public void start(CamelContext context, String resource) throws Exception {
        if (period == null) {
            context.addStartupListener((started, already) -> TickSources.warn(started, settings));
        }
        QuartzThreads.addTo(context);
        Tick.prepareCounters(locks.engine(), resource);
    }

    @Override
    public StepResult.Pending begin(LockOperations operations, LockCall call, Exchange exchange) {
        if (call.operation() != RedlockOperation.oncePerTick) {
            throw LockRules.tickByHeader();
        }
        if (call.resources().size() != 1) {
            throw new IllegalArgumentException("oncePerTick takes one resource, not " + call.resources());
        }
        return operations.reenter(call, exchange).orElseGet(() -> await(call, exchange, operations.resultThreads()));
    }

    private StepResult.Pending await(LockCall call, Exchange exchange, Executor threads) {
        CamelEngine engine = locks.engine();
        String name = call.resources().get(0);
        Tick.prepareCounters(engine, name);
        long fired = exchange.getClock().getCreated();
        long time = TickTime.of(exchange.getMessage(), name, period, fired);
        Tick tick = new Tick(engine, call.request(engine.redlock(), settings), time, fired, period);
        BooleanSupplier stopping = stopping(exchange);
        QuartzThreads.release(exchange);
        ticks.offer(tick);
        dropAtStop(tick, engine, stopping);
        CompletableFuture<Optional<Lease>> turn = tick.turn();
        return new StepResult.Pending(
                turn.handleAsync(
                        (lease, failure) ->
                                resumed -> resume(resumed, tick, failure == null ? lease : Optional.empty(), failure),
                        threads),
                () -> {
                    ticks.withdraw(tick, "its thread was interrupted");
                    LockOperations.giveUp(turn);
                });
    }

    private void resume(Exchange exchange, Tick tick, Optional<Lease> lease, @Nullable Throwable failure)
            throws Exception {
        List<String> name = List.of(tick.name());
        exchange.getMessage().setHeader(RedlockConstants.TICK, tick.time());
        if (lease.isPresent()) {
            LockPurpose.Ending ending = (done, cutShort) -> complete(tick, done, cutShort);
            locks.hold(exchange, lease.get(), new LockPurpose(LockPurpose.Kind.TICK, name, ending), settings);
            return;
        }
        ResultHeaders.notAcquired(exchange, name);
        if (failure == null || (failure instanceof LockNotAcquiredException && !settings.isFailIfNotAcquired())) {
            exchange.setRouteStop(true);
        } else {
            throw failure instanceof Exception known ? known : new IllegalStateException(failure);
        }
    }

    private static void complete(Tick tick, Exchange exchange, boolean cutShort) {
        Throwable failure = exchange.getException() != null
                ? exchange.getException()
                : exchange.getProperty(ExchangePropertyKey.EXCEPTION_CAUGHT, Throwable.class);
        if (cutShort) {
            tick.abort("this member lost the lock");
        } else if (!LockPurpose.hasFailed(exchange)) {
            tick.finish();
        } else if (isShutdown(failure) && stopping(exchange).getAsBoolean()) {
            tick.abort("Camel stopped its route before the work had ended");
        } else {
            tick.fail(failure == null ? "the route rolled it back" : failure.toString());
        }
    }

    private static boolean isShutdown(@Nullable Throwable failure) {
        return failure instanceof RejectedExecutionException || failure instanceof InterruptedException;
    }

    /**
     * Camel lets a stopping route wait for its exchanges, and a tick may wait for hours. Camel has no event between the
     * stop of the consumer and that wait, so this polls.
     */
    private void dropAtStop(Tick tick, CamelEngine engine, BooleanSupplier stopping) {
        engine.schedule(STOP_CHECK, () -> {
            if (stopping.getAsBoolean()) {
                ticks.withdraw(tick, "its route is stopping");
            }
            if (!tick.turn().isDone()) {
                dropAtStop(tick, engine, stopping);
            }
        });
    }

    private static BooleanSupplier stopping(Exchange exchange) {
        CamelContext context = exchange.getContext();
        Route route = exchange.getFromRouteId() == null ? null : context.getRoute(exchange.getFromRouteId());
        Object consumer = route == null ? null : route.getConsumer();
        return () -> context.isStopping()
                || context.isStopped()
                || (consumer instanceof StatefulService service && !service.isStarted() && !service.isStarting());
    }
}
