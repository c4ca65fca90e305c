// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.concurrent;

import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task and logs what it throws. The engine's timers, listeners and steps share threads and loops, so one failure
 * would otherwise stop the tasks behind it, or vanish in a future that nobody reads. Stateless.
 */
public final class FailureGuard {

    private static final Logger LOG = LoggerFactory.getLogger(FailureGuard.class);

    private FailureGuard() {}

    /** Runs the task and logs what it throws. The subject fills the placeholder of the message. */
    public static void run(Runnable task, String message, Object subject) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            log(failure, message, subject);
        }
    }

    /** Runs the action when the stage completes, and logs what it throws, which {@code whenComplete} would hide. */
    @SuppressWarnings("FutureReturnValueIgnored") // The action receives the stage's failure, and its own is logged.
    public static <T> void whenDone(CompletionStage<T> stage, BiConsumer<T, @Nullable Throwable> action) {
        stage.whenComplete((value, failure) -> {
            try {
                action.accept(value, failure);
            } catch (RuntimeException | Error thrown) {
                log(thrown, "A step after {} failed", stage);
            }
        });
    }

    static void log(Throwable failure, String message, Object subject) {
        try {
            LOG.error(message, subject, failure);
        } catch (RuntimeException | Error noMemory) {
            // The next tasks must run even if no memory is left to log this one.
        }
    }
}
