// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import io.camelredlock.core.spi.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Makes the threads of a pool of one, which inherit their thread-local values from the creator of this factory. A
 * thread inherits when it is created, not when it starts. So each thread creates its successor, and none has to stay
 * alive. Thread-safe.
 */
final class InheritingThreads implements ThreadFactory {

    private record Successor(Thread thread, CompletableFuture<Runnable> task) {}

    private final ThreadFactory threads;
    private final AtomicReference<@Nullable Successor> next = new AtomicReference<>();

    InheritingThreads(ThreadFactory threads) {
        this.threads = threads;
        createSuccessor();
    }

    private void createSuccessor() {
        CompletableFuture<Runnable> task = new CompletableFuture<>();
        Thread thread = threads.newThread(() -> {
            createSuccessor();
            Waiting.on(task).run();
        });
        next.set(new Successor(thread, task));
    }

    @Override
    public Thread newThread(Runnable task) {
        Successor successor = next.getAndSet(null);
        if (successor == null) { // the JVM could not start the last thread
            return threads.newThread(task);
        }
        successor.task().complete(task);
        return successor.thread();
    }
}
