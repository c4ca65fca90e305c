// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Scheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.random.RandomGenerator;

/**
 * Simulates a machine without threads or memory for callbacks, timers or random numbers. It throws only in tasks of the
 * process, never for the referee.
 */
public final class Exhaustion implements Executor, Scheduler, RandomGenerator {

    /** Stands for any {@link Error} of the JVM; without a stack, as there are many. */
    public static final class NoMemory extends Error {
        private static final long serialVersionUID = 1L;

        NoMemory() {
            super("simulated: no memory, or no thread", null, false, false);
        }
    }

    /** Stands for any exception an executor may throw. */
    public static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Broken() {
            super("simulated: broken", null, false, false);
        }
    }

    /** The dependencies that can fail. */
    public enum Kind {
        THREADS_WITH_ERROR,
        THREADS_WITH_EXCEPTION,
        THREADS_REFUSED,
        ONE_TIMER,
        ONE_NUMBER,
        NOTHING
    }

    private final ClientClock clock;
    private final RandomGenerator random;
    private Kind kind = Kind.NOTHING;

    /** Delegates to {@code random} while nothing fails. */
    public Exhaustion(ClientClock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Starts the failure. */
    public void set(Kind next) {
        kind = next;
    }

    @Override
    public void execute(Runnable task) {
        if (clock.isRunning()) {
            switch (kind) {
                case THREADS_WITH_ERROR -> throw new NoMemory();
                case THREADS_WITH_EXCEPTION -> throw new Broken();
                case THREADS_REFUSED -> throw new RejectedExecutionException("simulated: no thread");
                default -> {}
            }
        }
        task.run();
    }

    @Override
    public Timer schedule(Runnable task, long delayNanos) {
        failOnce(Kind.ONE_TIMER);
        return clock.schedule(task, delayNanos);
    }

    @Override
    public long nextLong() {
        failOnce(Kind.ONE_NUMBER);
        return random.nextLong();
    }

    private void failOnce(Kind wanted) {
        if (kind == wanted && clock.isRunning()) {
            kind = Kind.NOTHING;
            throw new NoMemory();
        }
    }
}
