// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state that an exchange shares with all the parts for which it waits: when it began, and how long it has been held
 * back in outages. So the parts of a split share one limit on their waits, and the term of their original. The
 * <i>origin</i> is the consumer's own exchange, or a copy for which nobody waits. {@link OriginTracer} finds it.
 * Thread-safe.
 */
public final class ExchangeOrigin {

    final String exchangeId;
    final boolean isAggregate;

    /** When the consumer received the item. Null for a copy, which no source would deliver again. */
    private final @Nullable TimeoutStart received;

    private final TimeoutStart began;
    private final AtomicLong heldNanos = new AtomicLong();

    public ExchangeOrigin(String exchangeId, boolean isAggregate, TimeoutStart began, @Nullable TimeoutStart received) {
        this.exchangeId = exchangeId;
        this.isAggregate = isAggregate;
        this.began = began;
        this.received = received;
    }

    /**
     * Returns how much longer the exchange may be held back. Only the time that it has been held back counts against
     * the limit of one hour, because the work on a large file may well take longer.
     */
    public HoldBackLimit restOf(HoldBackLimit ofConsumer, HoldBackLimit ofDelivery) {
        return HoldBackLimit.HOUR
                .minus(Duration.ofNanos(heldNanos.get()))
                .orShorter(ofConsumer.runningSince(began))
                .orShorter(received == null ? HoldBackLimit.HOUR : ofDelivery.runningSince(received));
    }

    /**
     * Returns a counter to which one part reports for how many nanoseconds it has been held back so far. Parts that
     * wait side by side count once.
     */
    public LongConsumer countWait() {
        long before = heldNanos.get();
        return waited -> heldNanos.accumulateAndGet(before + waited, Math::max);
    }
}
