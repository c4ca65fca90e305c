// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.repository;

import io.camelredlock.component.internal.transaction.CompletionBatch;
import io.camelredlock.core.recipes.Once;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the keys that one commit or exchange ends, so that they take a few round trips together. Confined to its
 * thread.
 */
final class KeyBatch {

    private static final ThreadLocal<@Nullable KeyBatch> OPEN = new ThreadLocal<>();

    private final Map<Once.Claim, Runnable> finished = new LinkedHashMap<>();
    private final List<Once.Claim> failed = new ArrayList<>();

    private KeyBatch() {}

    static void finish(Once.Claim claim, Runnable ifUnwritten) {
        open().finished.put(claim, ifUnwritten);
        CompletionBatch.afterAll(KeyBatch::send);
    }

    static void free(Once.Claim claim) {
        open().failed.add(claim);
        CompletionBatch.afterAll(KeyBatch::send);
    }

    private static KeyBatch open() {
        KeyBatch batch = Objects.requireNonNullElseGet(OPEN.get(), KeyBatch::new);
        OPEN.set(batch);
        return batch;
    }

    /**
     * Sends all collected keys, so later calls find none. The finished ones go first, because a crash before their
     * marks are written repeats their work.
     */
    private static void send() {
        KeyBatch batch = OPEN.get();
        OPEN.remove();
        if (batch == null) {
            return;
        }
        try {
            for (Once.Claim unwritten : Once.finishAll(List.copyOf(batch.finished.keySet()))) {
                Objects.requireNonNull(batch.finished.get(unwritten)).run();
            }
        } finally {
            if (!batch.failed.isEmpty()) {
                Once.closeAll(batch.failed);
            }
        }
    }
}
