// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import io.camelredlock.component.internal.engine.CamelEngine;
import java.time.Duration;

/**
 * Repeats the notification of a lost leadership. camel-master starts its consumer one second after a gain, even if the
 * member has lost the leadership since, and only another event stops that consumer.
 *
 * <p>Camel 4.22.1 makes this unnecessary (CAMEL-24583).
 */
public final class FollowerReminders {

    /** The first reminder comes as soon as the consumer can have started; the others cover slow starts. */
    private static final long[] DELAYS_MILLIS = {1_100, 1_500, 5_000, 15_000};

    private FollowerReminders() {}

    public static void schedule(CamelEngine engine, Runnable reminder) {
        for (long delay : DELAYS_MILLIS) {
            engine.schedule(Duration.ofMillis(delay), reminder);
        }
    }
}
