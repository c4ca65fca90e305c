// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.steps;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.exchange.work.ExchangeWork;
import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.camel.OptionalLibraries;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.spi.SynchronizationRouteAware;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an {@link Error} in one step from ending the consumer of one of the {@link ClusteredPollers}. The leader would
 * keep its lease, and no member would poll again. Thread-safe.
 *
 * <p>In plain Camel, the Error unwinds the thread past all error handlers, so the file or row stays at its source. That
 * must not change, or a handler that was written for bad input would discard it. So the Error still passes every
 * handler, but from guard to guard instead of through the stack.
 *
 * <p>Each run of a step has one guard, and each guard knows the one {@code around} it. An exchange carries the guard of
 * the step that it is in, and so does each copy that the step makes. A guard lives through these events:
 *
 * <pre>
 * event                              method          the guard
 * its step begins                    run             becomes that of the exchange
 * its step throws an Error           letsPass        lets it unwind if the application's code may catch it
 * nobody has caught the Error        keepUncaught    keeps it
 * an inner step has failed with one  takeFrom        keeps it, if its own step waits for that exchange
 * a further inner step would begin   refuses         stops that exchange, if it has kept an Error
 * its step ends                      end             fails the exchange with a kept Error, and gives that to the guard
 *                                                    around it. The outermost guard reports it.
 * </pre>
 *
 * <p>The application's code may catch the Error if it has called the step: a Policy, an interceptor, or a bean with a
 * ProducerTemplate. Such code shows on the {@link CallStack}. In both of these cases, step 2 throws inside step 1:
 *
 * <pre>
 * step 1 is a split           guard 2 keeps the Error, fails the part, and gives the Error to guard 1
 *                             guard 1 refuses the steps of later parts, fails the whole, and reports the Error
 * step 1 is a bean that       guard 2 lets the Error unwind to the bean
 * sends to a route            if the bean does not catch it, guard 1 does, fails both exchanges, and reports it
 * </pre>
 *
 * <p>Exchanges that {@link StepErrorGuard} watches do not come here: their error handlers see an Error.
 */
final class PollerErrorGuard implements ErrorCatch.Guard {

    private static final Logger LOG = LoggerFactory.getLogger(PollerErrorGuard.class);

    private static final boolean HAS_VAVR = OptionalLibraries.has("io.vavr.control.Try");

    static {
        CallStack.preload();
    }

    private final StepInProgress.Kind kind;
    private final String exchangeId;
    private final Thread caller = Thread.currentThread();

    /** Whether the call of the step has returned or thrown. */
    private volatile boolean hasReturned;

    /**
     * The guard of the enclosing step. It is cleared after the step, or a route that feeds itself would build an
     * endless chain. A thread that misses this sees the chain of a moment ago, so the field need not be volatile.
     */
    private @Nullable PollerErrorGuard around;

    /** The inner step from which an Error has last unwound. */
    private volatile @Nullable PollerErrorGuard unwoundStep;

    /** The exchange of the step, once an Error has unwound from it. */
    private volatile @Nullable Exchange unwoundExchange;

    @GuardedBy("this")
    private boolean ended;

    /** Written under the lock. */
    private volatile @Nullable Error error;

    private PollerErrorGuard(StepInProgress.Kind kind, String exchangeId, @Nullable PollerErrorGuard around) {
        this.kind = kind;
        this.exchangeId = exchangeId;
        this.around = around;
    }

    static boolean run(
            Route source,
            StepInProgress.Kind kind,
            AsyncProcessor step,
            ExchangeWork work,
            Exchange exchange,
            AsyncCallback callback) {
        PollerErrorGuard outer = (PollerErrorGuard) work.errorGuard;
        if (outer != null && outer.refuses(exchange)) {
            callback.done(true);
            return true;
        }
        if (isInTransaction(exchange)) {
            return step.process(exchange, callback); // Camel's transaction catches an Error by itself
        }
        PollerErrorGuard guard = new PollerErrorGuard(kind, exchange.getExchangeId(), outer);
        work.errorGuard = guard;
        AsyncCallback afterStep = sync -> {
            ExchangeWork.of(exchange).errorGuard = outer; // The step may have put in the work of a copy.
            Error failure = guard.end();
            if (failure != null) {
                failPastHandlers(exchange, failure);
                if (outer == null || !outer.takeFrom(exchange, failure)) {
                    exchange.getExchangeExtension().addOnCompletion(new FailureAfterRoute(failure));
                    report(source, failure);
                }
            }
            callback.done(sync);
        };
        try {
            return ErrorCatch.run(step, exchange, guard, afterStep);
        } finally {
            guard.hasReturned = true;
        }
    }

    /** Stops an exchange that wants to begin an inner step after an Error, and returns whether it did. */
    private boolean refuses(Exchange inside) {
        Error earlier = error == null ? null : error();
        if (earlier == null || ErrorHandlerDetection.isInCompletion(inside)) {
            return false;
        }
        if (exchangeId.equals(inside.getExchangeId())) {
            // It fails when this step ends. A failure now would make a failover without a limit try for ever.
            inside.setRouteStop(true);
        } else {
            failPastHandlers(inside, earlier);
        }
        return true;
    }

    /**
     * Whether the exchange runs in a transaction. It also asks the unit of work, because a copy that code has made
     * shares that with its original, but does not call itself transacted.
     */
    private static boolean isInTransaction(Exchange exchange) {
        UnitOfWork unit = exchange.getUnitOfWork();
        return exchange.isTransacted() || (unit != null && unit.isTransacted());
    }

    /** Whether the guard can still catch an Error. */
    private synchronized boolean catches() {
        return !hasReturned && !ended;
    }

    private boolean isOnCallingThread() {
        return Thread.currentThread().equals(caller);
    }

    /**
     * Whether an Error of the step shall unwind to code that may catch it. If so, each guard around it notes from which
     * inner step it comes, for {@link #keepUncaught}. Three kinds of code may catch it in plain Camel:
     *
     * <ul>
     *   <li>a circuit breaker on this thread, which then runs its fallback
     *   <li>a bean that has called the route through a ProducerTemplate
     *   <li>a Policy or interceptor of the application, if a guard further out catches what that lets through
     * </ul>
     */
    @Override
    public boolean letsPass(Exchange exchange, Error failure) {
        boolean mayBeCaught = unwindsToFallback(exchange, failure)
                || CallStack.hasProducerTemplate()
                || (isShieldedFromConsumer() && CallStack.hasApplicationCaller());
        if (!mayBeCaught) {
            return false;
        }
        unwoundExchange = exchange;
        PollerErrorGuard inner = this;
        for (PollerErrorGuard outer = around; outer != null; outer = outer.around) {
            outer.unwoundStep = inner;
            inner = outer;
        }
        return true;
    }

    private boolean unwindsToFallback(Exchange exchange, Error failure) {
        for (PollerErrorGuard outer = around; outer != null; outer = outer.around) {
            if (outer.goesToFallback(exchange, failure)) {
                return outer.catches();
            }
            if (!outer.isOnCallingThread()) {
                return false;
            }
        }
        return false;
    }

    /**
     * Whether a guard around this one can still catch the Error, or a change of thread lies between. If not, an Error
     * that we let pass would end the consumer. Foreign code on the stack then proves nothing: it is the consumer
     * itself, or the interceptor of an earlier step, because Camel may run later steps before that one has returned.
     */
    private boolean isShieldedFromConsumer() {
        for (PollerErrorGuard outer = around; outer != null; outer = outer.around) {
            if (outer.catches() || !outer.isOnCallingThread()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Records an Error that nobody has caught, and fails the inner steps from which it has unwound. Camel has queued
     * what follows those steps as if they had succeeded. This runs that queue now, while this guard still refuses steps
     * and can fail the exchange afterwards.
     */
    @Override
    public void keepUncaught(Exchange exchange, Error failure) {
        hasReturned = true;
        for (PollerErrorGuard step = this; step != null; step = step.unwoundStep) {
            step.keep(failure);
            Exchange unwound = step.unwoundExchange;
            if (unwound != null) {
                failPastHandlers(unwound, failure);
            }
        }
        if (unwoundStep != null) {
            // Camel's executor runs all queued tasks of this thread before it returns, so the task itself can be empty.
            exchange.getContext()
                    .getCamelContextExtension()
                    .getReactiveExecutor()
                    .scheduleMain(() -> {});
        }
    }

    /** Returns the guard of the step that the exchange is in, or that has made it. */
    private static @Nullable PollerErrorGuard of(Exchange exchange) {
        ExchangeWork work = ExchangeWork.find(exchange);
        return work == null ? null : (PollerErrorGuard) work.errorGuard;
    }

    static boolean isAround(Exchange exchange) {
        return of(exchange) != null;
    }

    /** Fails the step that the exchange is in, or that has made it. Returns false if the Error shall unwind instead. */
    static boolean failStepOf(Exchange exchange, Error failure) {
        PollerErrorGuard guard = of(exchange);
        return guard != null
                && !isInTransaction(exchange)
                && !guard.letsPass(exchange, failure)
                && guard.takeFrom(exchange, failure);
    }

    /**
     * Takes over the Error of an exchange inside the step, unless the Error goes to a fallback. Returns false if the
     * step does not wait for that exchange, so that the caller must deal with the Error.
     */
    private synchronized boolean takeFrom(Exchange inside, Error failure) {
        boolean isSentAway = kind == StepInProgress.Kind.TAP
                || (kind == StepInProgress.Kind.AGGREGATE && !(catches() && isOnCallingThread()));
        boolean waits = !ended && !isSentAway;
        if (waits && !goesToFallback(inside, failure)) {
            keep(failure);
        }
        return waits;
    }

    /**
     * Whether the step is a circuit breaker that answers the Error of its copy with the fallback. Camel runs the copy
     * of a Resilience4j breaker in Vavr's Try, which does so for all Errors but the two named here.
     */
    private boolean goesToFallback(Exchange inside, Error failure) {
        return HAS_VAVR
                && kind == StepInProgress.Kind.BREAKER
                && !exchangeId.equals(inside.getExchangeId())
                && !(failure instanceof VirtualMachineError || failure instanceof LinkageError);
    }

    private synchronized void keep(Error failure) {
        if (error == null) {
            error = failure;
        }
    }

    /**
     * Returns the Error that an inner step has thrown, if any. Null after the step, because a copy that outlives the
     * step may carry the work of other exchanges, as in an aggregator.
     */
    private synchronized @Nullable Error error() {
        return ended ? null : error;
    }

    private synchronized @Nullable Error end() {
        ended = true;
        around = null;
        return error;
    }

    /**
     * Fails the exchange so that no handler sees it. Camel's error handlers skip an exchange whose redeliveries are
     * exhausted, and a doCatch skips one whose route has stopped.
     */
    private static void failPastHandlers(Exchange exchange, Error failure) {
        exchange.setException(failure);
        exchange.getExchangeExtension().setRedeliveryExhausted(true);
        exchange.setRouteStop(true);
    }

    /**
     * Logs the Error. For a timer it also calls the thread's uncaught-exception handler, as plain Camel would, because
     * an application may rely on that to end the JVM. The pool of a polling consumer calls no handler.
     */
    private static void report(Route source, Error failure) {
        LOG.error(
                "A step has thrown an Error, so an exchange of route '{}' fails. The route goes on",
                source.getRouteId(),
                failure);
        if (EndpointInspector.isOf(source.getEndpoint(), "timer")) {
            Thread thread = Thread.currentThread();
            try {
                thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
            } catch (RuntimeException | Error ofHandler) {
                LOG.warn("The uncaught-exception handler of thread '{}' has failed", thread.getName(), ofHandler);
            }
        }
    }

    /**
     * Fails the exchange again before its consumer sees it. A dead letter channel clears any failure of its own route.
     */
    private static final class FailureAfterRoute extends SynchronizationAdapter implements SynchronizationRouteAware {

        private final Error failure;

        FailureAfterRoute(Error failure) {
            this.failure = failure;
        }

        @Override
        public SynchronizationRouteAware getRouteSynchronization() {
            return this;
        }

        @Override
        public void onBeforeRoute(Route route, Exchange exchange) {}

        @Override
        public void onAfterRoute(Route route, Exchange exchange) {
            failPastHandlers(exchange, failure);
        }
    }
}
