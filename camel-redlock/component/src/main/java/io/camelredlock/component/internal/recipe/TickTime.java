// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.component.internal.monitor.SafeText;
import java.time.Instant;
import org.apache.camel.Message;
import org.jspecify.annotations.Nullable;

/** Finds the tick of a message, in milliseconds since 1970. */
final class TickTime {

    private static final String HEADER = "scheduledFireTime";

    /** Quartz fires up to 2 ms early. Such a tick must not fall into the previous slot, which has finished. */
    private static final long EARLY_MILLIS = 20;

    private TickTime() {}

    static long of(Message message, String name, @Nullable Long period, long fired) {
        if (period != null) {
            return (fired + Math.min(EARLY_MILLIS, period / 10)) / period * period;
        }
        Object header = message.getHeader(HEADER);
        Long time = header instanceof Instant instant
                ? Long.valueOf(instant.toEpochMilli())
                : message.getExchange().getContext().getTypeConverter().tryConvertTo(Long.class, header);
        if (time == null || time < 0) {
            throw new IllegalArgumentException(SafeText.line("oncePerTick cannot tell the tick of '" + name
                    + "': the header " + HEADER + (header == null ? " is missing" : " is no time, but " + header)
                    + ". Only quartz: and cron: on Quartz set it. " + TickSources.ADVICE));
        }
        return time;
    }
}
