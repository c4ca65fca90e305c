// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.services;

import io.camelredlock.core.internal.time.BootClock;
import io.camelredlock.core.internal.time.JdkScheduler;
import io.camelredlock.core.internal.time.SystemTicker;
import io.camelredlock.core.spi.Environment;
import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;

/** Creates the {@link Environment} of an engine that runs in real time. */
public final class SystemEnvironment {

    private SystemEnvironment() {}

    /**
     * Uses the clocks of this machine and a timer thread from the factory. The thread ends with the engine.
     *
     * @param callbacks runs the user's code; the engine does not shut it down
     */
    public static Environment create(ThreadFactory threads, Executor callbacks) {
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
