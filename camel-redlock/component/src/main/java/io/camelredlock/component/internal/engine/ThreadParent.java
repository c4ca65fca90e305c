// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.camel.RuntimeCamelException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what one thread would pass on to its children, and constructs threads in its place. Java copies the inheritable
 * values when a thread is constructed, and has no method that reads them. So a thread keeps them, the keeper. Thread-safe.
 *
 * <p>The keeper starts with its first job. It waits for further jobs while it is told to stay, because a copy of a value
 * may refer to its original, and copies of copies would grow without end. Otherwise it ends, and leaves a successor that
 * has not started, and so needs no shutdown.
 */
final class ThreadParent {

    private final Queue<FutureTask<?>> jobs = new ArrayDeque<>();
    private Thread keeper;
    private boolean isRunning;
    private boolean stays;

    private ThreadParent(boolean inherits) {
        keeper = newKeeper(inherits);
    }

    static ThreadParent likeCurrentThread() {
        return new ThreadParent(true);
    }

    static ThreadParent withoutValues() {
        return new ThreadParent(false);
    }

    synchronized void stay(boolean stays) {
        this.stays = stays;
        notifyAll();
    }

    /** Runs the constructor on the keeper. It must not be the application's, which may need a monitor that the caller holds. */
    <T> T construct(Callable<T> constructor) {
        FutureTask<T> constructed = new FutureTask<>(constructor);
        submit(constructed);
        return awaitUninterruptibly(constructed);
    }

    /** If the JVM cannot start the keeper, this throws, and a later call tries again. */
    synchronized void submit(FutureTask<?> job) {
        if (!isRunning) {
            keeper.start();
            isRunning = true;
        }
        jobs.add(job);
        notifyAll();
    }

    private void serve() {
        for (FutureTask<?> job = nextJob(); job != null; job = nextJob()) {
            job.run();
        }
    }

    private synchronized @Nullable FutureTask<?> nextJob() {
        try {
            while (jobs.isEmpty() && stays) {
                wait();
            }
        } catch (InterruptedException toldToEnd) {
            // A container may interrupt all threads of an application. The next job then starts the successor.
        }
        if (jobs.isEmpty()) {
            leaveSuccessor();
        }
        return jobs.poll();
    }

    private void leaveSuccessor() {
        isRunning = false;
        keeper = newKeeper(false); // we must still get threads if a value cannot be copied
        keeper = newKeeper(true);
    }

    private Thread newKeeper(boolean inherits) {
        Thread thread = new Thread(null, this::serve, "RedlockThreadParent", 0, inherits);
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
