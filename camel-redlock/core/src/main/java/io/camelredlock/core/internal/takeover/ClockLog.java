// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells operators of problems with one node's clock, which can delay new holders or keep the node out of new locks. It
 * logs steps at most once a minute, and a wrong time when it begins and ends. Thread-safe.
 */
final class ClockLog {

    private static final Logger LOG = LoggerFactory.getLogger(ClockLog.class);
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

    private final String node;
    private boolean loggedStep;
    private long loggedStepNanos;
    private boolean loggedWrong;

    ClockLog(String node) {
        this.node = node;
    }

    synchronized void stepped(long stepNanos, long nowNanos) {
        if (!loggedStep || nowNanos - loggedStepNanos >= QUIET_NANOS) {
            loggedStep = true;
            loggedStepNanos = nowNanos;
            LOG.warn(
                    "The clock of node {} moved by {} ms or more against ours. Check the time service of both machines",
                    node,
                    stepNanos / 1_000_000);
        }
    }

    /** Logs when the clock becomes wrong or right again. */
    synchronized void compared(boolean isWrong, String complaint) {
        if (isWrong && !loggedWrong) {
            LOG.warn("Node {} takes no part in new locks: {}. Correct its clock", node, complaint);
        } else if (!isWrong && loggedWrong) {
            LOG.info("Node {} takes part in new locks again: its clock is right", node);
        }
        loggedWrong = isWrong;
    }
}
