// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import io.camelredlock.core.internal.time.BootClock;
import io.camelredlock.core.internal.time.JdkScheduler;
import io.camelredlock.core.internal.time.SystemTicker;
import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/**
 * The clocks, timers, threads and random numbers of an engine. The engine creates none itself, so it can run in
 * virtual time.
 *
 * @param ticker the clocks
 * @param scheduler the timers, on a dedicated thread
 * @param callbacks runs the user's listeners and continuations, which may be slow
 * @param random generates tokens and jitter; must be unpredictable in production
 * @param whenClosed runs when the engine closes, to free its resources
 * @param metrics receives the engine's measurements
 */
public record Environment(
        Ticker ticker,
        Scheduler scheduler,
        Executor callbacks,
        RandomGenerator random,
        Runnable whenClosed,
        Metrics metrics) {

    /** Creates an environment without metrics. */
    public Environment(
            Ticker ticker, Scheduler scheduler, Executor callbacks, RandomGenerator random, Runnable whenClosed) {
        this(ticker, scheduler, callbacks, random, whenClosed, Metrics.NONE);
    }

    /** Returns a copy with these metrics. */
    public Environment withMetrics(Metrics newMetrics) {
        return new Environment(ticker, scheduler, callbacks, random, whenClosed, newMetrics);
    }

    /** Returns a copy that runs this action when the engine closes. */
    public Environment withWhenClosed(Runnable action) {
        return new Environment(ticker, scheduler, callbacks, random, action, metrics);
    }

    /**
     * Uses the clocks of this machine and a timer thread from the factory. The thread ends with the engine.
     *
     * @param callbacks runs the user's code; the engine does not shut it down
     */
    public static Environment system(ThreadFactory threads, Executor callbacks) {
        JdkScheduler scheduler = new JdkScheduler(threads);
        return new Environment(
                new SystemTicker(BootClock.ofThisMachine()),
                scheduler,
                task -> execute(task, callbacks, threads),
                new SecureRandom(),
                scheduler::shutDown);
    }

    /** Falls back to a new thread, because user code must not block a node or timer thread. */
    private static void execute(Runnable task, Executor callbacks, ThreadFactory threads) {
        try {
            callbacks.execute(task);
        } catch (RejectedExecutionException full) {
            threads.newThread(task).start();
        }
    }
}
