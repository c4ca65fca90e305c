// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The unfinished exchanges to which one sender has taken a lease, also through its parts and through further queues.
 * Thread-safe.
 */
public final class QueuedWork {

    /** The end of the sender, which also tells it from the other holders. */
    final CompletableFuture<?> endOfSender;

    /** The number of open uses, by the id of their exchange. */
    private final Map<String, Integer> open = new ConcurrentHashMap<>();

    QueuedWork(CompletableFuture<?> endOfSender) {
        this.endOfSender = endOfSender;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isOfSender(CompletableFuture<?> end) {
        return endOfSender == end;
    }

    void add(String exchangeId) {
        open.merge(exchangeId, 1, Integer::sum);
    }

    void remove(String exchangeId) {
        open.computeIfPresent(exchangeId, (_, count) -> count == 1 ? null : count - 1);
    }

    public boolean isOpen() {
        return !open.isEmpty();
    }

    /** Whether the exchange is one of these, or a copy for which one of them waits. */
    boolean includes(ExchangeLineage exchange) {
        return exchange.isWithin(open::containsKey);
    }
}
