// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.operate;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * Waits for Redis on the thread of an operator's request, because the engine replies asynchronously and the operator
 * needs the result in the answer.
 */
final class RedisReplies {

    private RedisReplies() {}

    /**
     * Waits for the reply, which needs no timeout because the engine ends each request after {@code nodeTimeout}. It
     * throws the engine's exception as it is, because its type decides the HTTP status.
     */
    static <T> T await(CompletionStage<T> reply) {
        try {
            return reply.toCompletableFuture().join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }
}
