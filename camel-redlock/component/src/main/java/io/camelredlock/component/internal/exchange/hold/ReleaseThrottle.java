// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.core.spi.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Slows down a thread that ends many locks in a row. Thousands of releases at once would time out behind each other,
 * and so would the commands of other work. Thread-safe.
 */
public final class ReleaseThrottle {

    private static final int BATCH = 100;

    @GuardedBy("this")
    private final List<CompletableFuture<?>> sent = new ArrayList<>();

    /**
     * Set once a whole batch of releases has failed. Further waits would only hold the thread for the length of an
     * outage.
     */
    private volatile boolean unanswered;

    /**
     * Call this after ending the lock. Blocks after each full batch, until its releases have succeeded or timed out.
     */
    public void after(Hold lock) {
        CompletableFuture<?> release = lock.sentRelease().orElse(null);
        List<CompletableFuture<?>> batch = release == null || unanswered ? List.of() : fill(release);
        if (!batch.isEmpty()) {
            batch.forEach(one -> Waiting.on(one.exceptionally(_ -> null)));
            unanswered = batch.stream().allMatch(CompletableFuture::isCompletedExceptionally);
        }
    }

    private synchronized List<CompletableFuture<?>> fill(CompletableFuture<?> release) {
        sent.add(release);
        if (sent.size() < BATCH) {
            return List.of();
        }
        List<CompletableFuture<?>> batch = List.copyOf(sent);
        sent.clear();
        return batch;
    }
}
