// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.core.spi.Waiting;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import org.apache.camel.AsyncCallback;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Resumes an exchange when the result of its step arrives: on the thread that has waited for it, or on a route thread
 * if {@link CallersThread} has freed that thread. Routes never run on the threads that talk to Redis. Thread-safe.
 */
public final class ExchangeResumer {

    private static final Logger LOG = LoggerFactory.getLogger(ExchangeResumer.class);

    private ExchangeResumer() {}

    /** Resumes the exchange now or later, and returns whether it has resumed on this thread. */
    public static boolean resume(
            StepResult.Pending pending, CallersThread thread, Exchange exchange, AsyncCallback callback) {
        CompletableFuture<StepResult> answer = pending.stage().toCompletableFuture();
        try {
            if (!thread.await(answer)) {
                resumeLater(answer, thread, exchange, (result, failure) -> {
                    apply(result, failure, exchange);
                    callback.done(false);
                });
                return false;
            }
            apply(Waiting.get(answer), null, exchange);
        } catch (ExecutionException failed) {
            apply(null, failed, exchange);
        } catch (InterruptedException interrupted) {
            pending.cancel().run();
            Thread.currentThread().interrupt();
            exchange.setException(interrupted);
        }
        callback.done(true);
        return true;
    }

    /** Runs the rest on a route thread when the answer has come, for an exchange whose thread has been freed. */
    @SuppressWarnings("FutureReturnValueIgnored") // continueWith logs its own failure
    static <T> void resumeLater(
            CompletableFuture<T> answer,
            CallersThread thread,
            Exchange exchange,
            BiConsumer<@Nullable T, @Nullable Throwable> rest) {
        Map<String, String> mdc = MDC.getCopyOfContextMap();
        answer.whenCompleteAsync(
                (result, failure) -> continueWith(mdc, exchange, () -> {
                    thread.resumed();
                    rest.accept(result, failure);
                }),
                thread::continueElsewhere);
    }

    /**
     * Continues the route with the exchange's MDC. Camel neither restores the MDC inside a policy, nor replaces keys
     * that an earlier exchange left on the thread.
     */
    private static void continueWith(@Nullable Map<String, String> mdc, Exchange exchange, Runnable route) {
        Map<String, String> ofThread = MDC.getCopyOfContextMap();
        setMdc(mdc);
        try {
            route.run();
        } catch (RuntimeException | Error outsideOfSteps) { // the completion stage would swallow it
            LOG.error(
                    "Exchange {} failed between two steps and may never end", exchange.getExchangeId(), outsideOfSteps);
        } finally {
            setMdc(ofThread);
        }
    }

    private static void setMdc(@Nullable Map<String, String> mdc) {
        if (mdc == null) {
            MDC.clear();
        } else {
            MDC.setContextMap(mdc);
        }
    }

    private static void apply(@Nullable StepResult result, @Nullable Throwable failure, Exchange exchange) {
        try {
            if (result != null) {
                result.applyTo(exchange);
            } else if (failure != null) {
                exchange.setException(cause(failure));
            }
        } catch (Exception | Error refused) {
            exchange.setException(refused);
        }
    }

    /** Unwraps the failure of a completion stage. */
    public static Exception cause(Throwable failure) {
        boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
        Throwable cause = wraps && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof Exception exception ? exception : new IllegalStateException(cause);
    }
}
