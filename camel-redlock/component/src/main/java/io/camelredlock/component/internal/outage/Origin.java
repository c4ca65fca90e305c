// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outage;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** The state that an exchange shares with all the parts for which it waits. Thread-safe. */
final class Origin {

    final String exchangeId;
    final boolean isAggregate;

    private final Moment began;
    private final AtomicLong heldNanos = new AtomicLong();

    Origin(String exchangeId, boolean isAggregate, Moment began) {
        this.exchangeId = exchangeId;
        this.isAggregate = isAggregate;
        this.began = began;
    }

    /** Only holding back uses up the hour, because a large file may well take longer. */
    Limit restOf(Limit ofConsumer) {
        return Limit.HOUR.minus(Duration.ofNanos(heldNanos.get())).orShorter(ofConsumer.runningSince(began));
    }

    /** Takes the nanoseconds for which one part has been held back so far. Parts that wait side by side count once. */
    LongConsumer countWait() {
        long before = heldNanos.get();
        return waited -> heldNanos.accumulateAndGet(before + waited, Math::max);
    }
}
