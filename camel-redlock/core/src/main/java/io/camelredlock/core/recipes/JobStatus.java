// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot of a {@link ScheduledJob}. Immutable.
 *
 * @param name the name of the job and of its lock
 * @param finished the latest finished tick
 * @param outcome what became of the latest tick that has begun
 * @param runner the member that runs the job now
 * @param due when the next tick should begin; empty if the schedule does not say
 */
public record JobStatus(
        String name, Optional<Instant> finished, Outcome outcome, Optional<String> runner, Optional<Instant> due) {

    /** The state of a tick. */
    public enum Outcome {
        /** No tick has begun, or the nodes have no record of how it ended. */
        UNKNOWN,
        RUNNING,
        /** The tick waits for a member to repeat it. */
        UNFINISHED,
        /** The run was cut off, and no member can repeat it. */
        LOST,
        FAILED,
        SUCCEEDED
    }

    /** A member counts these events. */
    public enum Event {
        RAN,
        /** A run threw or was cut off, or the tick has killed three members, or one if the job does not repeat. */
        FAILED,
        /** No member ran a tick to its end. */
        DROPPED,
        /** A tick is finished, but too few nodes confirmed its mark. */
        UNWRITTEN
    }
}
