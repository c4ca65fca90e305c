// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.camel.Exchange;

/**
 * The result of a lock step, as a change that has yet to be made to the exchange. An exchange is not thread-safe, and
 * the answer of Redis arrives on another thread. Only the thread that resumes the exchange applies it.
 */
@FunctionalInterface
public interface StepResult {

    void applyTo(Exchange exchange) throws Exception;

    /**
     * A future result.
     *
     * @param cancel stops the wait, and releases a lock that has already arrived
     */
    record Pending(CompletionStage<StepResult> stage, Runnable cancel) {

        public Pending(CompletionStage<StepResult> stage) {
            this(stage, () -> {});
        }

        public static Pending done(StepResult result) {
            return new Pending(CompletableFuture.completedFuture(result));
        }
    }
}
