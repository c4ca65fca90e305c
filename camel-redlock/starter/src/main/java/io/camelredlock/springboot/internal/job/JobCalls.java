// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import java.time.Clock;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Supplier;
import org.springframework.scheduling.support.DelegatingErrorHandlingRunnable;

/**
 * Counts the calls of one job by the clock of its scheduler. Those on the scheduler's threads count apart from all
 * others, because an application may run Spring's task by hand just as it fires. Thread-safe.
 */
record JobCalls(Clock clock, SecondCallDetector onScheduler, SecondCallDetector elsewhere) {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    JobCalls(Clock clock, Supplier<SecondCallDetector> detectors) {
        this(clock, detectors.get(), detectors.get());
    }

    /** Records that a call begins, and returns false if its firing has had one. Otherwise call {@link #leave}. */
    boolean enter() {
        return ofThisThread().enter(Thread.currentThread(), Moment.now(clock));
    }

    void leave() {
        onScheduler.leave(Thread.currentThread(), Moment.now(clock));
        elsewhere.leave(Thread.currentThread(), Moment.now(clock));
    }

    void allowExtraCall() {
        onScheduler.allowExtraCall();
        elsewhere.allowExtraCall();
    }

    /** A parallel stream over the tenants runs on both the scheduler's thread and those of a fork-join pool. */
    private SecondCallDetector ofThisThread() {
        boolean isScheduled = ForkJoinTask.inForkJoinPool()
                || STACK.walk(
                        frames -> frames.map(frame -> frame.getDeclaringClass().getNestHost())
                                .anyMatch(type -> type == DelegatingErrorHandlingRunnable.class
                                        || type == ScheduledThreadPoolExecutor.class));
        return isScheduled ? onScheduler : elsewhere;
    }
}
