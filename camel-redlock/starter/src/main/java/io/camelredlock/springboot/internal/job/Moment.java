// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import java.time.Duration;
import java.time.Instant;

/** A reading of both clocks of Spring's schedulers. They find a cron time by the wall clock, and wait by the other. */
record Moment(long nanos, Instant wall) {

    static Moment now() {
        return new Moment(System.nanoTime(), Instant.now());
    }

    Duration since(Moment earlier) {
        return Duration.ofNanos(nanos - earlier.nanos);
    }
}
