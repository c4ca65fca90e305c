// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.concurrent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the failure of one task from stopping the thread or the loop that runs it. Stateless. */
public final class Guard {

    private static final Logger LOG = LoggerFactory.getLogger(Guard.class);

    private Guard() {}

    /** Runs the task and logs what it throws. The subject fills the placeholder of the message. */
    public static void run(Runnable task, String message, Object subject) {
        try {
            task.run();
        } catch (RuntimeException | Error failure) {
            log(failure, message, subject);
        }
    }

    static void log(Throwable failure, String message, Object subject) {
        try {
            LOG.error(message, subject, failure);
        } catch (RuntimeException | Error noMemory) {
            // The next tasks must run even if no memory is left to log this one.
        }
    }
}
