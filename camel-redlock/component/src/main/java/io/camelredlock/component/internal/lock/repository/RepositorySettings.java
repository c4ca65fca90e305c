// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.services.Marks;
import java.time.Duration;

/** The options of an idempotent repository. Durations are in milliseconds. */
public record RepositorySettings(
        String name, long retention, long maxHold, boolean hasChosenMaxHold, long timeout, boolean markAfterBlock) {

    public static final long DEFAULT_MAX_HOLD = 3_600_000;

    Marks marksOn(Redlock redlock) {
        return redlock.marks(name, Duration.ofMillis(retention));
    }

    /** Throws {@link IllegalArgumentException} if an option is invalid. */
    Once on(Redlock redlock) {
        return new Once(redlock, name)
                .retention(Duration.ofMillis(retention))
                .maxHold(Duration.ofMillis(maxHold))
                .timeout(Duration.ofMillis(timeout));
    }
}
