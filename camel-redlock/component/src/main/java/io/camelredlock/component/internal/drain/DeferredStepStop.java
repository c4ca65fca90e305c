// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.drain;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.camel.Route;
import org.apache.camel.support.processor.DelegateAsyncProcessor;
import org.apache.camel.support.service.ServiceHelper;

/**
 * Stands in for the steps of a {@code master:} route while a consumer stops that Camel cannot suspend. Most consumers stop the
 * steps first, which fails the running exchange, and some sources never deliver that item again. Thread-safe.
 *
 * <p>Here the consumer's call of {@link #stop} only starts the time limit. camel-master calls {@link #shutdown} when the consumer
 * has stopped, and that waits for the exchanges. A thread of its own keeps the limit, because the consumer may wait for an
 * exchange that only the stop of the steps ends, such as one in an endless loop.
 */
final class DeferredStepStop extends DelegateAsyncProcessor {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
    private static final Duration NEXT_LOOK = Duration.ofMillis(20);

    private final Route route;
    private final RouteInputGate input;
    private final RunningCompletions work;
    private final long term;
    private final AtomicBoolean isAsked = new AtomicBoolean();
    private volatile boolean isOver;

    DeferredStepStop(Route route, RouteInputGate input, RunningCompletions work) {
        super(route.getProcessor());
        this.route = route;
        this.input = input;
        this.work = work;
        this.term = work.term();
    }

    @Override
    public void stop() {
        if (!isAsked.getAndSet(true)) {
            try {
                route.getCamelContext()
                        .getExecutorServiceManager()
                        .newThread("RedlockStepStop", this::keepLimit)
                        .start();
            } catch (OutOfMemoryError noThread) {
                stopSteps();
            }
        }
    }

    /** Camel stops the routes of a context one by one, and their waits together must not use its timeout up. */
    private void keepLimit() {
        long end =
                work.nanos() + Math.min(LONGEST_WAIT.toNanos(), work.timeoutNanos() / 2 - work.nanosInStopOfContext());
        stopStepsWhen(() -> work.nanos() - end >= 0 || work.term() != term);
    }

    @Override
    public void shutdown() {
        stop();
        close();
        ServiceHelper.stopAndShutdownService(processor);
    }

    /** Carries out the stop that was asked for, if any. camel-master does not shut down a consumer whose stop has failed. */
    @Override
    public void close() {
        if (isAsked.get()) {
            stopStepsWhen(input::finishSteps);
        }
    }

    private void stopStepsWhen(BooleanSupplier isDue) {
        try {
            while (!isOver && !Thread.currentThread().isInterrupted() && !isDue.getAsBoolean()) {
                LockSupport.parkNanos(NEXT_LOOK.toNanos());
            }
        } finally {
            stopSteps();
        }
    }

    /** Stops them only once, because the next term may have started them again when the other thread comes here. */
    private synchronized void stopSteps() {
        if (!isOver) {
            isOver = true;
            ServiceHelper.stopService(processor);
        }
    }
}
