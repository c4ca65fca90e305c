// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Runs one round for each of many keys, to read or write their marks of finished work (S-W9). It sends a slice of the
 * keys at a time, whose commands the nodes put into a few writes.
 *
 * <p>A key that fails goes to the end of the queue, so that it holds up no other. Only a slice in which every key has
 * failed fails the attempt. Confined to one thread at a time: a slice begins when the one before it has ended.
 */
public final class MarkBatch<T> {

    /**
     * The number of keys that are sent together. The rounds of other callers queue behind them, and must still end
     * within the node timeout.
     */
    static final int SLICE = 2_000;

    /**
     * The number of keys that are sent after a whole slice has failed. Full slices would pile up in front of a node
     * that has fallen silent.
     */
    static final int PROBE = 16;

    private final Function<String, CompletableFuture<T>> round;
    private final BiConsumer<String, T> onAnswer;
    private final Deque<String> open;
    private int size = SLICE;

    public MarkBatch(
            Collection<String> keys, Function<String, CompletableFuture<T>> round, BiConsumer<String, T> onAnswer) {
        this.open = new ArrayDeque<>(new LinkedHashSet<>(keys));
        this.round = round;
        this.onAnswer = onAnswer;
    }

    /** Goes on with the keys that have no answer yet. Call it again only after its future has failed. */
    public CompletableFuture<Void> attempt() {
        Map<String, CompletableFuture<T>> slice = new LinkedHashMap<>();
        while (slice.size() < size && !open.isEmpty()) {
            slice.computeIfAbsent(open.remove(), round);
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(slice.values().toArray(CompletableFuture<?>[]::new));
        return all.handle((_, _) -> settle(slice)).thenCompose(goesOn -> goesOn ? attempt() : all);
    }

    private boolean settle(Map<String, CompletableFuture<T>> slice) {
        int before = open.size() + slice.size();
        slice.forEach((key, answer) -> {
            if (answer.isCompletedExceptionally()) {
                open.add(key);
            } else {
                onAnswer.accept(key, answer.resultNow());
            }
        });
        boolean hasAdvanced = open.size() < before;
        size = hasAdvanced ? SLICE : PROBE;
        return hasAdvanced && !open.isEmpty();
    }
}
