// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.time.Timers;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Limits how many repeated rounds on marks are under way at once. The others wait in order. Thread-safe.
 *
 * <p>An answer after the node timeout counts for nothing. If thousands of finished jobs repeated their writes side by
 * side, each would queue behind the others for longer than that. They would repeat for an hour, and keep their locks.
 */
final class RepeatWindow {

    /** Even a busy node answers so many rounds within the node timeout. */
    static final int WIDTH = 200;

    private final Timers timers;
    private final InlineSerialExecutor serial = new InlineSerialExecutor();
    private final SequencedSet<Supplier<CompletableFuture<?>>> waiting = new LinkedHashSet<>();
    private int underWay;
    private boolean isClosed;

    RepeatWindow(Timers timers) {
        this.timers = timers;
    }

    /** Starts the round as soon as there is room. If there is none within that time, {@code otherwise} runs. */
    void offer(Supplier<CompletableFuture<?>> round, long withinNanos, Runnable otherwise) {
        serial.run(() -> {
            if (underWay < WIDTH || isClosed) {
                start(round);
            } else {
                waiting.add(round);
                timers.after(withinNanos, () -> serial.run(() -> expire(round, otherwise)));
            }
        });
    }

    private void expire(Supplier<CompletableFuture<?>> round, Runnable otherwise) {
        if (waiting.remove(round)) {
            otherwise.run();
        }
    }

    private void start(Supplier<CompletableFuture<?>> round) {
        CompletableFuture<?> started = round.get();
        underWay++;
        FailureGuard.whenDone(started, (_, _) -> serial.run(this::ended));
    }

    private void ended() {
        underWay--;
        fill();
    }

    private void fill() {
        while ((underWay < WIDTH || isClosed) && !waiting.isEmpty()) {
            start(waiting.removeFirst());
        }
    }

    /** Lets every round start, because the timers may stop with the engine. */
    void close() {
        serial.run(() -> {
            isClosed = true;
            fill();
        });
    }
}
