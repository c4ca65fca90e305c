// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.camel.RuntimeCamelException;

/**
 * Keeps what one thread would pass on to its children, and constructs threads in its place. Java copies the inheritable
 * values when a thread is constructed, and has no method that reads them. So a thread that has not started keeps them,
 * and needs no shutdown. It runs once, and leaves a successor. Thread-safe.
 */
final class ThreadParent {

    private Thread keeper;
    private Runnable job = () -> {};

    private ThreadParent(boolean inherits) {
        keeper = newKeeper(inherits);
    }

    static ThreadParent likeCurrentThread() {
        return new ThreadParent(true);
    }

    static ThreadParent withoutValues() {
        return new ThreadParent(false);
    }

    /** Runs the constructor on the keeper. If the JVM cannot start that thread, this throws, and a later call tries again. */
    <T> T construct(Callable<T> constructor) {
        FutureTask<T> constructed = new FutureTask<>(constructor);
        startKeeperWith(constructed);
        return awaitUninterruptibly(constructed);
    }

    /** Waits only for the successor. The constructor may be the application's, which must not hold up the threads for Redis. */
    private synchronized void startKeeperWith(Runnable work) {
        FutureTask<Thread> successor = new FutureTask<>(() -> newKeeper(true));
        job = () -> {
            successor.run();
            work.run();
        };
        keeper.start();
        try {
            keeper = awaitUninterruptibly(successor);
        } catch (RuntimeException | Error notCopied) {
            keeper = newKeeper(false); // we must still get threads
            throw notCopied;
        } finally {
            job = () -> {};
        }
    }

    private Thread newKeeper(boolean inherits) {
        Thread thread = new Thread(null, () -> job.run(), "RedlockThreadParent", 0, inherits);
        thread.setDaemon(true);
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
