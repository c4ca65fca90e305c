// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.steps;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.camel.OptionalLibraries;
import io.camelredlock.component.internal.work.StepInProgress;
import org.apache.camel.AsyncCallback;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.SafeCopyProperty;
import org.apache.camel.spi.SynchronizationRouteAware;
import org.apache.camel.spi.UnitOfWork;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an {@link Error} of one step from ending the consumer of one of the {@link ClusteredPollers}. Thread-safe.
 *
 * <p>In plain Camel, the Error unwinds the thread past all error handlers, so the file or row stays at its source. A
 * handler that was written for bad input must not begin to discard it. So the Error still passes every handler, but
 * from guard to guard instead of through the stack. An exchange carries the guard of the step that it is in, and so does
 * each copy that the step makes. A guard that has an Error begins no further step inside its own. When its step ends, it
 * fails the exchange whatever the step has made of it, and gives the Error to the guard around it. The last one reports it.
 *
 * <p>A Policy or an interceptor that blocks until its steps end may catch the Error in plain Camel. So the Error is
 * {@linkplain #throwToWaitingCaller thrown again} at such code, while the guard around it can still catch what it lets through.
 * A processor or bean that sends its exchange to another route may catch it too. So the steps that such code
 * {@linkplain #runForCode runs on its own thread} get no guards, and their Error unwinds to the code.
 *
 * <p>Exchanges that {@link StepErrorGuard} watches do not come here: their error handlers see an Error.
 */
final class PollerErrorGuard {

    private static final Logger LOG = LoggerFactory.getLogger(PollerErrorGuard.class);

    private static final boolean HAS_VAVR = OptionalLibraries.has("io.vavr.control.Try");

    private final StepInProgress.Kind kind;
    private final boolean runsCode;
    private final String exchangeId;
    private final FailureState beforeStep;

    /** The thread that has called the step, until that call returns. */
    private volatile @Nullable Thread caller = Thread.currentThread();

    @GuardedBy("this")
    private boolean ended;

    @GuardedBy("this")
    private @Nullable Error error;

    /** The exchange whose Error has last unwound to the code of the step. Only the calling thread uses it. */
    private @Nullable Exchange unwound;

    private PollerErrorGuard(StepInProgress.Kind kind, boolean runsCode, Exchange exchange) {
        this.kind = kind;
        this.runsCode = runsCode;
        this.exchangeId = exchange.getExchangeId();
        this.beforeStep = new FailureState(exchange);
    }

    static boolean run(
            Route source,
            StepInProgress.Kind kind,
            boolean runsCode,
            AsyncProcessor step,
            Exchange exchange,
            AsyncCallback callback) {
        PollerErrorGuard outer = Current.of(exchange);
        Error earlier = outer == null ? null : outer.error();
        if (earlier != null && !ErrorHandlerDetection.isInCompletion(exchange)) {
            failPastHandlers(exchange, earlier);
            callback.done(true);
            return true;
        }
        if (isInTransaction(exchange)) {
            return step.process(exchange, callback); // Camel's transaction catches an Error by itself
        }
        if (outer != null && outer.isInCodeOnThisThread() && !mayKeepErrorOfCopy(kind)) {
            return outer.runForCode(step, exchange, callback);
        }
        PollerErrorGuard guard = new PollerErrorGuard(kind, runsCode, exchange);
        Current.set(exchange, guard);
        AsyncCallback afterStep = sync -> {
            Current.set(exchange, outer);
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
            return StepErrorGuard.run(step, exchange, (same, thrown) -> guard.keepUncaught(thrown), afterStep);
        } finally {
            guard.caller = null;
        }
    }

    /** A copy that code has made does not call itself transacted, but shares the unit of work of its original. */
    private static boolean isInTransaction(Exchange exchange) {
        UnitOfWork unit = exchange.getUnitOfWork();
        return exchange.isTransacted() || (unit != null && unit.isTransacted());
    }

    /** Such a step always needs its guard, or the Error of its copy on another thread would fail the step around it. */
    private static boolean mayKeepErrorOfCopy(StepInProgress.Kind kind) {
        return kind == StepInProgress.Kind.TAP
                || kind == StepInProgress.Kind.AGGREGATE
                || kind == StepInProgress.Kind.BREAKER;
    }

    private boolean isOnCallingThread() {
        return Thread.currentThread().equals(caller);
    }

    private synchronized boolean isInCodeOnThisThread() {
        return runsCode && !ended && isOnCallingThread();
    }

    private boolean runForCode(AsyncProcessor step, Exchange sent, AsyncCallback callback) {
        try {
            return step.process(sent, callback);
        } catch (Error failure) {
            unwound = sent;
            throw failure;
        }
    }

    /** Camel has already queued the next step of an exchange that the Error has left, and would run it as after a success. */
    private void keepUncaught(Error failure) {
        keep(failure);
        if (unwound != null) {
            failPastHandlers(unwound, failure);
        }
    }

    /**
     * Throws the Error of a step that has just ended, if this thread is still in the call of the step around it. On another thread, a
     * future that nobody reads could swallow the Error, and the input would be lost.
     */
    static void throwToWaitingCaller(Exchange exchange) {
        PollerErrorGuard guard = exchange.isFailed() ? Current.of(exchange) : null;
        if (guard == null || !guard.isOnCallingThread()) {
            return;
        }
        Error failure = guard.giveBack();
        if (failure != null) {
            guard.beforeStep.restore(exchange);
            throw failure;
        }
    }

    static boolean isAround(Exchange exchange) {
        return Current.of(exchange) != null;
    }

    /** Fails the step that the exchange is in, or that has made it. Returns false if no guard waits for that step. */
    static boolean failStepOf(Exchange exchange, Error failure) {
        PollerErrorGuard guard = Current.of(exchange);
        return guard != null && !isInTransaction(exchange) && guard.takeFrom(exchange, failure);
    }

    private synchronized boolean takeFrom(Exchange inside, Error failure) {
        boolean isSentAway =
                kind == StepInProgress.Kind.TAP || (kind == StepInProgress.Kind.AGGREGATE && !isOnCallingThread());
        boolean waits = !ended && !isSentAway;
        if (waits && !goesToFallback(inside, failure)) {
            keep(failure);
        }
        return waits;
    }

    /** Camel runs the copy of a Resilience4j breaker in Vavr's Try, which treats all but these Errors as failures. */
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

    /** Null after the step, because a copy that outlives it may have the work of other exchanges, as in an aggregator. */
    private synchronized @Nullable Error error() {
        return ended ? null : error;
    }

    private synchronized @Nullable Error giveBack() {
        Error failure = error();
        error = null;
        return failure;
    }

    private synchronized @Nullable Error end() {
        ended = true;
        return error;
    }

    /** Camel's error handlers skip an exchange whose redeliveries are exhausted, and a doCatch one that has stopped. */
    private static void failPastHandlers(Exchange exchange, Error failure) {
        exchange.setException(failure);
        exchange.getExchangeExtension().setRedeliveryExhausted(true);
        exchange.setRouteStop(true);
    }

    /** An application may rely on the handler of the timer's thread to end the JVM. The pool of a poller calls none. */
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
     * The guard of the step that an exchange is in. It is no ordinary property, because a route that uses none of our
     * features may serialize all of those.
     */
    private record Current(@Nullable PollerErrorGuard guard) implements SafeCopyProperty {

        private static final String NAME = "CamelRedlockErrorGuard";

        /** Camel passes a missing value to the type converter, which a stopped context no longer has. */
        static @Nullable PollerErrorGuard of(Exchange exchange) {
            Current current = exchange.getContext().getTypeConverter() == null
                    ? null
                    : exchange.getExchangeExtension().getSafeCopyProperty(NAME, Current.class);
            return current == null ? null : current.guard();
        }

        static void set(Exchange exchange, @Nullable PollerErrorGuard guard) {
            exchange.getExchangeExtension().setSafeCopyProperty(NAME, new Current(guard));
        }

        @Override
        public SafeCopyProperty safeCopy() {
            return this;
        }
    }

    /** Fails the exchange again before its consumer sees it. A dead letter channel clears any failure of its own route. */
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
