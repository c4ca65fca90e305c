// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.ClockSample;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs problems with one node's clock: steps and gaps at most once a minute, a wrong time when it begins and ends. Not
 * thread-safe.
 */
public final class ClockLog {

    private static final Logger LOG = LoggerFactory.getLogger(ClockLog.class);
    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

    private final String node;
    private final long leastNanos;
    private ClockSample logged = ClockSample.NONE;
    private boolean loggedWrong;

    /** Only a movement of more than {@code least} is reported as a step. */
    public ClockLog(String node, Duration least) {
        this.node = node;
        this.leastNanos = least.toNanos();
    }

    /** Reports that the clock may have moved between two samples. Returns the message if it was logged. */
    public Optional<String> moved(ClockSample before, ClockSample seen) {
        boolean isQuiet = logged.nodeMillis() != 0 && seen.receivedNanos() - logged.receivedNanos() < QUIET_NANOS;
        if (isQuiet || before.nodeMillis() == 0) {
            return Optional.empty();
        }
        logged = seen;
        return Optional.of(log(before, seen));
    }

    /** Logs when the clock becomes wrong or right again. */
    void compared(boolean isWrong, String complaint) {
        if (isWrong && !loggedWrong) {
            LOG.warn("Node {} takes no part in new locks: {}. Correct its clock", node, complaint);
        } else if (!isWrong && loggedWrong) {
            LOG.info("Node {} takes part in new locks again: its clock is right", node);
        }
        loggedWrong = isWrong;
    }

    private String log(ClockSample before, ClockSample seen) {
        long gapMillis = (seen.receivedNanos() - before.receivedNanos()) / 1_000_000;
        long forward = ClockSamples.leastAheadNanos(seen) - ClockSamples.mostAheadNanos(before);
        long backward = ClockSamples.leastAheadNanos(before) - ClockSamples.mostAheadNanos(seen);
        if (Math.max(forward, backward) <= leastNanos) {
            long tookMillis = Math.max(before.tookNanos(), seen.tookNanos()) / 1_000_000;
            String doubt =
                    "It is not known whether the clock of node " + node + " ran steadily: its last two samples were "
                            + gapMillis + " ms apart, and took up to " + tookMillis + " ms";
            LOG.info(doubt);
            return doubt;
        }
        long movedMillis = (forward > 0 ? forward : -backward) / 1_000_000;
        String step = "The clock of node " + node + " moved by " + movedMillis + " ms or more against ours within "
                + gapMillis
                + " ms; new holders that need its vote will wait for a previous holder. Check its time service";
        LOG.warn(step);
        return step;
    }
}
