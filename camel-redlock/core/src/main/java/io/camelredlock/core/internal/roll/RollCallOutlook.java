// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import io.camelredlock.core.spi.LogEscaping;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The roll call as callers and operators see it: whether this member may take locks, and otherwise how long it waits
 * for the others to report on the node's present data. Immutable.
 *
 * @param fallBack how long locks wait if the roll call does not end
 * @param missing the members that have not reported
 * @param obstacle why this member takes part in no roll call, or cannot rely on the list of members; else empty
 * @param isForVanished whether only the missing members cause the wait, and no loss of data
 */
public record RollCallOutlook(
        Phase phase, Duration fallBack, List<String> missing, String obstacle, boolean isForVanished) {

    /**
     * The least wait to report. Nobody knows when a running roll call ends, but the member has news of it within this
     * time.
     */
    private static final Duration NEXT_NEWS = Duration.ofSeconds(1);

    private static final String USUAL =
            " That is usual at the first start on a Redis, and after all members have crashed.";

    private static final String WITHOUT_ROLL_CALL =
            " With takeover=guarded, a free lock does not wait for a member that"
                    + " has vanished. That mode suits short programs, instances that are frozen between requests, and a lone"
                    + " member with a long ttl.";

    /** Tells a caller whether the member takes locks now. */
    public enum Phase {
        /** The member takes locks. */
        OPEN,
        /** The member needs an answer from the node first. */
        UNANSWERED,
        /** The other members may end the wait at any moment. */
        RUNNING,
        /** The member expects to wait for the whole time. */
        FALLEN_BACK
    }

    /** The wait of a member that takes no locks now. */
    public TakeoverDelay delay(String node) {
        String why = LogEscaping.of((missing.isEmpty() ? "" : " Missing: " + String.join(", ", missing) + ".")
                        + (obstacle.isEmpty() ? "" : " The reason: " + obstacle + "."))
                + (isForVanished ? WITHOUT_ROLL_CALL : "");
        String words = switch (phase) {
            case OPEN, UNANSWERED -> "new locks wait until Redis has entered this member in the roll call.";
            case RUNNING ->
                "new locks wait until the members have answered the roll call, or else for " + fallBack.toMillis()
                        + " ms." + why;
            case FALLEN_BACK ->
                "no roll call accounts for all earlier members, so new locks wait " + fallBack.toMillis()
                        + " ms until earlier locks have expired." + (why.isEmpty() ? USUAL : why);
        };
        Duration left = phase == Phase.FALLEN_BACK ? Collections.max(List.of(fallBack, NEXT_NEWS)) : NEXT_NEWS;
        return new TakeoverDelay(TakeoverCause.ROLL_CALL, left, true, "Node " + node + ": " + words);
    }

    /** Why locks would wait long if the node failed over now; empty if a roll call would end that wait early. */
    Optional<String> failoverObstacle() {
        if (phase != Phase.OPEN) {
            return Optional.of("this member still waits for the present roll call");
        }
        if (!obstacle.isEmpty()) {
            return Optional.of(obstacle);
        }
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(LogEscaping.of("these members have stopped reporting: " + String.join(", ", missing)));
    }
}
