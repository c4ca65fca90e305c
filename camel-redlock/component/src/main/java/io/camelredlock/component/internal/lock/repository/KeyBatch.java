// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.component.internal.exchange.transaction.CompletionBatch;
import io.camelredlock.core.recipes.Once;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Collects the keys that one commit or exchange ends, so that they take a few round trips together. Confined to its
 * thread.
 */
final class KeyBatch implements Runnable {

    private final Map<Once.Claim, Runnable> finished = new LinkedHashMap<>();
    private final List<Once.Claim> failed = new ArrayList<>();

    private KeyBatch() {}

    static void finish(Once.Claim claim, Runnable ifUnwritten) {
        CompletionBatch.collect(KeyBatch.class, KeyBatch::new, batch -> batch.finished.put(claim, ifUnwritten));
    }

    static void free(Once.Claim claim) {
        CompletionBatch.collect(KeyBatch.class, KeyBatch::new, batch -> batch.failed.add(claim));
    }

    /** Sends the finished keys first, because a crash before their marks are written repeats their work. */
    @Override
    public void run() {
        try {
            for (Once.Claim unwritten : Once.finishAll(List.copyOf(finished.keySet()))) {
                Objects.requireNonNull(finished.get(unwritten)).run();
            }
        } finally {
            if (!failed.isEmpty()) {
                Once.closeAll(failed);
            }
        }
    }
}
