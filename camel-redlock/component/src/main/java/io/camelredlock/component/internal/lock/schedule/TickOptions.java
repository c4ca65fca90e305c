// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import io.camelredlock.component.internal.lock.common.LockSettings;
import io.camelredlock.core.recipes.ScheduledJob;
import org.jspecify.annotations.Nullable;

/** The options of one {@code oncePerTick} endpoint. Those of a reloaded endpoint never equal the earlier ones. */
public final class TickOptions {

    final LockSettings settings;

    /** The name in the URI, even if a header or {@code lockName} gives each tick another. */
    final String name;

    final @Nullable Long period;
    final long catchUp;
    final boolean repeat;

    public TickOptions(LockSettings settings, String name, @Nullable Long period, long catchUp, boolean repeat) {
        this.settings = settings;
        this.name = name;
        this.period = period;
        this.catchUp = catchUp;
        this.repeat = repeat;
    }

    /** If the steps of one job disagree, the one that forbids a repeat decides. */
    void applyRepeat(ScheduledJob job) {
        if (!repeat) {
            job.repeat(false);
        }
    }
}
