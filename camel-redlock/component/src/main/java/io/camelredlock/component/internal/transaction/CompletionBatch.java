// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends all the work that one commit or one exchange finishes, as a batch. The listeners of that work first send their
 * commands to Redis, and defer the waits for the replies with {@link #afterAll}. Otherwise a large batch would take one
 * round trip per part, and a crash during that time would repeat it.
 */
public final class CompletionBatch {

    private static final Logger LOG = LoggerFactory.getLogger(CompletionBatch.class);
    private static final ThreadLocal<@Nullable List<Runnable>> DEFERRED = new ThreadLocal<>();

    private CompletionBatch() {}

    /** Runs the action on this thread after the other listeners of the batch, or at once if there is no batch. */
    public static void afterAll(Runnable action) {
        List<Runnable> deferred = DEFERRED.get();
        if (deferred == null) {
            action.run();
        } else {
            deferred.add(action);
        }
    }

    /** Ends each part, and then runs the actions that they have deferred. */
    public static <T> void end(List<T> parts, Consumer<T> end) {
        List<Runnable> deferred = new ArrayList<>();
        DEFERRED.set(deferred);
        try {
            parts.forEach(part -> run(() -> end.accept(part)));
        } finally {
            DEFERRED.remove();
        }
        deferred.forEach(CompletionBatch::run);
    }

    private static void run(Runnable ending) {
        try {
            ending.run();
        } catch (RuntimeException failure) { // the other parts must still end
            LOG.warn("A lock or key could not be ended after its work, and will expire", failure);
        }
    }
}
