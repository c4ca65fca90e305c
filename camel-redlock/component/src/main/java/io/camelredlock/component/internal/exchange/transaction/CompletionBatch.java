// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.transaction;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends all the work that one commit or one exchange finishes, as a batch. The listeners of that work {@link #collect}
 * their commands, which then go to Redis together. Otherwise a large batch would take one
 * round trip per part, and a crash during that time would repeat it.
 */
public final class CompletionBatch {

    private static final Logger LOG = LoggerFactory.getLogger(CompletionBatch.class);
    private static final ThreadLocal<@Nullable Map<Class<?>, Runnable>> DEFERRED = new ThreadLocal<>();

    private CompletionBatch() {}

    /**
     * Adds something to the batch's one action of this kind. That runs on this thread after all listeners of the batch,
     * or at once if there is no batch.
     */
    public static <T extends Runnable> void collect(Class<T> kind, Supplier<T> empty, Consumer<T> add) {
        Map<Class<?>, Runnable> deferred = DEFERRED.get();
        T action = deferred == null ? empty.get() : kind.cast(deferred.computeIfAbsent(kind, _ -> empty.get()));
        add.accept(action);
        if (deferred == null) {
            action.run();
        }
    }

    /** Ends each part, and then runs the actions that they have collected. */
    public static <T> void end(List<T> parts, Consumer<T> end) {
        Map<Class<?>, Runnable> deferred = new LinkedHashMap<>();
        DEFERRED.set(deferred);
        try {
            parts.forEach(part -> run(() -> end.accept(part)));
        } finally {
            DEFERRED.remove();
            deferred.values().forEach(CompletionBatch::run);
        }
    }

    private static void run(Runnable ending) {
        try {
            ending.run();
        } catch (RuntimeException failure) { // the other parts must still end
            LOG.warn("A lock or key could not be ended after its work, and will expire", failure);
        }
    }
}
