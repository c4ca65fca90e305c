// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.util.concurrent.Executor;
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
}
