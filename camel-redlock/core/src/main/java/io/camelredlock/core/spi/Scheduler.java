// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/** The timers of an engine. Their tasks are short and never block. */
@FunctionalInterface
public interface Scheduler {

    /** Runs the task once after the delay, and logs what it throws. */
    Timer schedule(Runnable task, long delayNanos);

    /** A scheduled task. */
    @FunctionalInterface
    interface Timer {
        /** Cancels the task unless it has started. Idempotent. */
        void cancel();
    }
}
