// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Resource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Queues the callers of one engine that wait for the same resources. Only the first asks the nodes, so many waiters cost Redis no
 * more than one. Thread-safe.
 */
final class LocalWaitQueue {

    private final Map<List<Resource>, Set<Runnable>> queues = new HashMap<>();

    /** Returns whether the waiter is the first. If not, {@code turn} runs when it has become the first. */
    boolean join(List<Resource> resources, Runnable turn) {
        synchronized (queues) {
            Set<Runnable> queue = queues.computeIfAbsent(resources, key -> new LinkedHashSet<>(2));
            queue.add(turn);
            return queue.size() == 1;
        }
    }

    void leave(List<Resource> resources, Runnable turn) {
        remove(resources, turn).ifPresent(Runnable::run);
    }

    /** Returns the waiter that has become the first. */
    private Optional<Runnable> remove(List<Resource> resources, Runnable turn) {
        synchronized (queues) {
            Set<Runnable> queue = Objects.requireNonNull(queues.get(resources));
            boolean wasFirst = queue.iterator().next() == turn;
            queue.remove(turn);
            if (queue.isEmpty()) {
                queues.remove(resources);
                return Optional.empty();
            }
            return wasFirst ? Optional.of(queue.iterator().next()) : Optional.empty();
        }
    }
}
