// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Decides whether one lease may be in doubt after its deadline, and for how long (S-J0). That needs work which pauses
 * at its next step, and whose end the member will see. Thread-safe.
 */
final class DoubtRule {

    /** A paused transaction keeps its row locks, and a paused consumer its messages. */
    static final Duration LONGEST = Duration.ofSeconds(30);

    private volatile BooleanSupplier workCanPause = () -> false;
    private volatile BooleanSupplier isProlonged = () -> false;
    private volatile boolean hasListener;

    /** The test must not block. */
    void allowWhile(BooleanSupplier stillWorks) {
        workCanPause = stillWorks;
    }

    /** A later test replaces an earlier one. It must not block. */
    void prolongWhile(BooleanSupplier isWorthIt) {
        isProlonged = isWorthIt;
    }

    /** Work with a listener does not pause, so it must hear of the deadline before a rival can begin. */
    void noteListener() {
        hasListener = true;
    }

    boolean allows(long overdueNanos) {
        return !hasListener
                && workCanPause.getAsBoolean()
                && (overdueNanos < LONGEST.toNanos() || isProlonged.getAsBoolean());
    }
}
