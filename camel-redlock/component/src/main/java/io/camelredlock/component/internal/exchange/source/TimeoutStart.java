// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The instant at which the time-out of a broker or a transaction began. {@link HoldBackLimit} subtracts the time since
 * then, so that a wait in an outage ends before that time-out does.
 *
 * @param clock null if the route has met no engine yet; such a moment does not age
 */
public record TimeoutStart(@Nullable Ticker clock, long nanos) {

    public static TimeoutStart now(@Nullable Ticker clock) {
        return new TimeoutStart(clock, clock == null ? 0 : clock.nanosNotAhead());
    }

    TimeoutStart minusMillis(long millis) {
        return new TimeoutStart(clock, nanos - millis * 1_000_000);
    }

    Duration age() {
        return Duration.ofNanos(now(clock).nanos - nanos);
    }
}
