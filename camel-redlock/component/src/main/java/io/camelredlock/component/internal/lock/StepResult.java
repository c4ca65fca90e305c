// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import java.util.concurrent.CompletionStage;
import org.apache.camel.Exchange;

/** The result of a step. Only the thread that resumes the exchange applies it. */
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
    }
}
