// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.engine;

import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.camel.RuntimeCamelException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the inheritable thread-local values of one thread, and constructs new threads that inherit them. Java copies
 * those values when a thread is constructed, and has no method that reads them. So another thread, the <i>keeper</i>,
 * holds them and runs each construction as a job. Thread-safe.
 *
 * <p>The keeper starts with its first job. It waits for further jobs while it is told to stay, because a copy of a
 * value may refer to its original, and copies of copies would grow without end. Otherwise it ends, and leaves a
 * successor that has not started, and so needs no shutdown.
 *
 * <p>A keeper that stays needs no monitor, which could go to a virtual thread without a carrier. It does run the
 * application's {@code childValue}, which may wait for the caller. That caller then gets a thread without values.
 */
final class ThreadParent {

    private static final Logger LOG = LoggerFactory.getLogger(ThreadParent.class);

    /**
     * How many seconds a caller waits for the keeper. It counts waits of a second each, so that a JVM that was frozen
     * does not take its keeper for stuck.
     */
    private static final int MOST_WAITS = 5;

    private final Queue<FutureTask<?>> jobs = new ConcurrentLinkedQueue<>();
    private final int mostWaits;
    private volatile Thread keeper;
    private volatile boolean isRunning;
    private volatile boolean stays;
    private volatile @Nullable Future<?> overdue;

    ThreadParent(boolean inherits, int mostWaits) {
        this.mostWaits = mostWaits;
        keeper = newKeeper(inherits);
    }

    static ThreadParent likeCurrentThread() {
        return new ThreadParent(true, MOST_WAITS);
    }

    static ThreadParent withoutValues() {
        return new ThreadParent(false, MOST_WAITS);
    }

    void stay(boolean stays) {
        this.stays = stays;
        LockSupport.unpark(keeper);
    }

    /**
     * Runs the constructor on the keeper. It must not be the application's, which may need a monitor that the caller
     * holds.
     */
    <T> T construct(Callable<T> constructor) {
        Future<?> earlier = overdue;
        if (earlier == null || earlier.isDone()) {
            FutureTask<T> job = new FutureTask<>(constructor);
            submit(job);
            T constructed = await(job, mostWaits);
            if (constructed != null) {
                return constructed;
            }
            overdue = job;
            LOG.warn(
                    "Copying the inheritable thread-local values has taken over {} s, so the new threads of camel-redlock"
                            + " get none until that ends. Look for a childValue method that waits, as for a class whose"
                            + " static initializer starts Camel",
                    mostWaits);
        }
        return withoutValues().construct(constructor);
    }

    /** Gives the keeper a job. If the JVM cannot start the keeper, this throws, and a later call tries again. */
    void submit(FutureTask<?> job) {
        jobs.add(job);
        if (!isRunning) {
            startKeeper();
        }
        LockSupport.unpark(keeper);
    }

    private synchronized void startKeeper() {
        if (!isRunning) {
            try {
                keeper.start();
            } catch (IllegalThreadStateException groupIsDestroyed) {
                keeper = keeperAfter(groupIsDestroyed);
                keeper.start();
            }
            isRunning = true;
        }
    }

    private void serve() {
        while (true) {
            FutureTask<?> job = jobs.poll();
            if (job != null) {
                job.run();
            } else if (stays && !Thread.interrupted()) { // a container may interrupt all threads of an application
                LockSupport.park(this);
            } else if (handOverTo(successor())) {
                return;
            }
        }
    }

    /**
     * Makes the successor the keeper, unless a job has come. It clears the flag before it reads the jobs, so either
     * this keeper sees a new job, or its submitter starts the successor.
     */
    private synchronized boolean handOverTo(Thread successor) {
        isRunning = false;
        if (jobs.isEmpty()) {
            keeper = successor;
            return true;
        }
        isRunning = true;
        return false;
    }

    private Thread successor() {
        try {
            return newKeeper(true);
        } catch (RuntimeException | Error notCopied) {
            return keeperAfter(notCopied);
        }
    }

    private Thread keeperAfter(Throwable lossOfValues) {
        LOG.warn(
                "The threads of camel-redlock no longer inherit thread-local values, which could not be passed on",
                lossOfValues);
        return newKeeper(false);
    }

    private Thread newKeeper(boolean inherits) {
        Thread thread = new Thread(null, this::serve, "RedlockThreadParent", 0, inherits);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Waits for the job, and returns null if it is overdue. An interrupt does not end the wait, because a step that a
     * lost lease has interrupted still needs threads. The caller keeps its interrupt.
     */
    private static <T> @Nullable T await(FutureTask<T> job, int waits) {
        try {
            return job.get(1, TimeUnit.SECONDS);
        } catch (TimeoutException notYet) {
            return waits > 1 ? await(job, waits - 1) : null;
        } catch (InterruptedException later) {
            return awaitAndInterrupt(job, waits);
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw RuntimeCamelException.wrapRuntimeException(failed.getCause());
        }
    }

    private static <T> @Nullable T awaitAndInterrupt(FutureTask<T> job, int waits) {
        try {
            return await(job, waits);
        } finally {
            Thread.currentThread().interrupt();
        }
    }
}
