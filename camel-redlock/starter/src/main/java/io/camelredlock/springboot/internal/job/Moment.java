// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** A reading of both clocks of Spring's schedulers. They find a cron time by the wall clock, and wait by the other. */
record Moment(long nanos, Instant wall) {

    static Moment now() {
        return now(Clock.systemUTC());
    }

    static Moment now(Clock clock) {
        return new Moment(System.nanoTime(), clock.instant());
    }

    /** Returns this moment as another wall clock has shown it. */
    Moment by(Clock clock) {
        Moment now = now(clock);
        return new Moment(nanos, now.wall.minus(now.since(this)));
    }

    Duration since(Moment earlier) {
        return Duration.ofNanos(nanos - earlier.nanos);
    }
}
