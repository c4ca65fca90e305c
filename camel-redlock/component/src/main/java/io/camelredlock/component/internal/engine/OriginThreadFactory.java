// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.util.concurrent.ThreadFactoryTypeAware;
import org.jspecify.annotations.Nullable;

/**
 * Makes the threads of another factory inherit from a {@link ThreadParent}. With virtual threads, Camel's pools ask for
 * a thread per task, and a wait for the parent would cost each exchange a thread switch. So each new thread first constructs a
 * spare one, while it has only the parent's values. The parent is asked only if no spare is left. Thread-safe.
 */
final class OriginThreadFactory implements ThreadFactory, ThreadFactoryTypeAware {

    private final ThreadFactory factory;
    private final Supplier<ThreadParent> origin;
    private final BooleanSupplier callerIsOrigin;
    private final Queue<Child> spares = new ConcurrentLinkedQueue<>();

    OriginThreadFactory(ThreadFactory factory, Supplier<ThreadParent> origin, BooleanSupplier callerIsOrigin) {
        this.callerIsOrigin = callerIsOrigin;
        this.factory = factory;
        this.origin = origin;
    }

    @Override
    public Thread newThread(Runnable task) {
        if (callerIsOrigin.getAsBoolean()) {
            return factory.newThread(
                    task); // in a static initializer, it could wait for ever for a factory on another thread
        }
        ThreadParent parent = origin.get();
        Child spare = spares.poll();
        Child child = spare != null && spare.parent == parent ? spare : parent.construct(() -> new Child(parent));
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
        private final @Nullable ClassLoader inherited = Thread.currentThread().getContextClassLoader();
        private volatile Runnable task = () -> {};

        Child(ThreadParent parent) {
            this.parent = parent;
        }

        /** The context class loader is the caller's, as of any new thread, because a plugin's steps need that of their plugin. */
        @SuppressWarnings("ReferenceEquality")
        Thread threadFor(Runnable work) {
            task = work;
            if (thread.getContextClassLoader() == inherited) {
                thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
            }
            return thread;
        }

        private void run() {
            try {
                spares.add(new Child(parent));
            } finally {
                task.run();
            }
        }
    }
}
