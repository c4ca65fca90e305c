// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.apache.camel.util.concurrent.ThreadFactoryTypeAware;

/**
 * Makes new threads inherit their thread-local values from a {@link ThreadParent}, and not from the caller. It wraps
 * Camel's factory of threads, or ours. With virtual threads, Camel's pools ask for a thread per task, and a wait for
 * the parent would cost each exchange a thread switch. So the parent constructs a spare thread for each that is taken,
 * and a caller waits only if no spare is left. Thread-safe.
 */
final class OriginThreadFactory implements ThreadFactory, ThreadFactoryTypeAware {

    private final ThreadFactory factory;
    private final Supplier<ThreadParent> origin;
    private final Queue<Child> spares = new ConcurrentLinkedQueue<>();

    OriginThreadFactory(ThreadFactory factory, Supplier<ThreadParent> origin) {
        this.factory = factory;
        this.origin = origin;
    }

    @Override
    public Thread newThread(Runnable task) {
        ThreadParent parent = origin.get();
        Child spare = spares.poll();
        Child child = spare != null && spare.parent == parent ? spare : parent.construct(() -> new Child(parent));
        if (isVirtual()) {
            parent.submit(new FutureTask<>(() -> spares.add(new Child(parent))));
        }
        return child.threadFor(task);
    }

    /** Camel chooses the kind of pool by this answer. */
    @Override
    public boolean isVirtual() {
        return factory instanceof ThreadFactoryTypeAware known && known.isVirtual();
    }

    /** A thread that gets its task after its construction. */
    private final class Child {

        private final ThreadParent parent;
        private final Thread thread = factory.newThread(this::run);
        private volatile Runnable task = () -> {};

        Child(ThreadParent parent) {
            this.parent = parent;
        }

        /**
         * Gives the thread its task, and the caller's context class loader. Any new thread would get that, and a
         * plugin's steps need the loader of their plugin.
         */
        Thread threadFor(Runnable work) {
            task = work;
            thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
            return thread;
        }

        private void run() {
            task.run();
        }
    }
}
