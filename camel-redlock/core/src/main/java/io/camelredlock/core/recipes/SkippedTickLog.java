// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.Pause;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the first tick of a job that each pause skips on this member. Ticks that {@code runAgain} cannot repeat count
 * apart, so that a harmless tick does not hide the loss of a later one. Thread-safe.
 */
final class SkippedTickLog {

    private static final Logger LOG = LoggerFactory.getLogger(SkippedTickLog.class);

    // Each holds the start of the pause for which it has logged.
    private final AtomicLong noted = new AtomicLong(-1);
    private final AtomicLong warned = new AtomicLong(-1);

    void skipped(String tick, Pause pause, boolean canRunAgain) {
        long since = pause.since().toEpochMilli();
        Resource job = Resource.lock(pause.name());
        if ((canRunAgain ? noted : warned).getAndSet(since) == since) {
            LOG.debug("Skipped {}, because an operator has paused {}.", tick, job);
        } else if (canRunAgain) {
            LOG.info(
                    "Skipped {}, because an operator has paused {}. After the pause, runAgain runs the latest tick."
                            + " This member logs only the first such tick of a pause.",
                    tick,
                    job);
        } else {
            LOG.warn(
                    "Skipped {}, because an operator has paused {}, and runAgain cannot repeat it. If a file or message"
                            + " started it, send that again after the pause. This member logs only the first such tick of a pause.",
                    tick,
                    job);
        }
    }
}
