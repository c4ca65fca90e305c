// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.camel.RuntimeCamelException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what one thread would pass on to its children, and constructs threads in its place. Java copies the inheritable
 * values when a thread is constructed, and has no method that reads them. So a thread that has not started keeps them,
 * and needs no shutdown. It runs once, and leaves a successor. Thread-safe.
 */
final class ThreadParent {

    private Thread keeper;
    private Runnable job = () -> {};

    private ThreadParent(boolean inherits, @Nullable ClassLoader loader) {
        keeper = newKeeper(inherits, loader);
    }

    static ThreadParent likeCurrentThread() {
        return new ThreadParent(true, Thread.currentThread().getContextClassLoader());
    }

    static ThreadParent withoutValues(@Nullable ClassLoader loader) {
        return new ThreadParent(false, loader);
    }

    /** Runs the constructor on the keeper. If the JVM cannot start that thread, this throws, and a later call tries again. */
    synchronized <T> T construct(Callable<T> constructor) {
        Thread used = keeper;
        ClassLoader loader = used.getContextClassLoader();
        FutureTask<T> constructed = new FutureTask<>(() -> {
            keeper = newKeeper(true, loader);
            return constructor.call();
        });
        job = constructed;
        used.start();
        try {
            return awaitUninterruptibly(constructed);
        } finally {
            job = () -> {};
            if (keeper == used) {
                keeper = newKeeper(false, loader); // the values could not be copied, and we must still get threads
            }
        }
    }

    private Thread newKeeper(boolean inherits, @Nullable ClassLoader loader) {
        Thread thread = new Thread(null, () -> job.run(), "RedlockThreadParent", 0, inherits);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    }

    /** A step that a lost lease has interrupted still needs threads, and must keep its interrupt. */
    private static <T> T awaitUninterruptibly(FutureTask<T> constructed) {
        try {
            return constructed.get();
        } catch (InterruptedException later) {
            return awaitAndInterrupt(constructed);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw RuntimeCamelException.wrapRuntimeException(failed.getCause());
        }
    }

    private static <T> T awaitAndInterrupt(FutureTask<T> constructed) {
        try {
            return awaitUninterruptibly(constructed);
        } finally {
            Thread.currentThread().interrupt();
        }
    }
}
