// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import io.camelredlock.component.internal.support.camel.ErrorHandlerDetection;
import io.camelredlock.component.internal.support.camel.ProtectedExchangeProperty;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.core.spi.Ticker;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.jspecify.annotations.Nullable;

/**
 * Traces the exchanges of one consumer to their {@link ExchangeOrigin}. Thread-safe.
 *
 * <p>Each exchange carries a {@link Trace}, and a new copy still has that of its original. The tracer decides what kind
 * of copy it is before its first step, because that step may remove Camel's properties. A part, for which its original
 * waits, keeps the origin. A copy for which nobody waits, such as that of a wire tap or an aggregator, becomes an
 * origin itself: no source would deliver it again, and it may run long after its original.
 */
public final class OriginTracer {

    /**
     * The origin of one exchange, and its share in the item.
     *
     * @param share null if no source would deliver its work again, or if the route gives nothing back
     * @param transaction the time of the first step of the outermost open transaction
     */
    public record Trace(
            String exchangeId,
            ExchangeOrigin origin,
            @Nullable ItemShare share,
            @Nullable TimeoutStart transaction) {}

    private final ProtectedExchangeProperty<Trace> traces;
    private volatile @Nullable Ticker clock;

    /**
     * Each route keeps its traces in a property of its own, because a reply from {@code seda:} brings those of another
     * consumer along.
     */
    OriginTracer(String routeId) {
        traces = new ProtectedExchangeProperty<>("CamelRedlockOrigin-" + routeId);
    }

    /**
     * Sets the clock that dates new exchanges. That of any engine will do, because each instant remembers its own
     * clock.
     */
    public void use(Ticker ticker) {
        clock = ticker;
    }

    /**
     * Returns the trace of the exchange, and gives a new exchange or copy its own. Call this before each step.
     *
     * @param mayBePart false if no part can reach the step
     */
    public Trace follow(Exchange exchange, boolean mayBePart) {
        String id = String.valueOf(exchange.getExchangeId());
        Trace known = traces.get(exchange);
        boolean isOwn = known != null && id.equals(known.exchangeId());
        if (known != null && isOwn && exchange.isTransacted() == (known.transaction() != null)) {
            return known;
        }
        // The result of a part brings its trace back to the original.
        if (known != null
                && (isOwn || id.equals(known.origin().exchangeId) || (mayBePart && isPart(exchange, known.origin())))) {
            ItemShare share = known.share();
            return mark(exchange, known.origin(), share == null ? null : share.of(id), known.transaction());
        }
        TimeoutStart received = known == null && !isAggregate(exchange) ? receiptOf(exchange) : null;
        return mark(exchange, originOf(exchange, received), null, null);
    }

    /** Returns the share that a new copy has got from its original. */
    @Nullable
    public ItemShare carriedShare(Exchange copy) {
        Trace known = traces.get(copy);
        return known == null ? null : known.share();
    }

    /** Makes the exchange that the consumer has just created an item, and returns its share. */
    public ItemShare beginItem(Exchange exchange) {
        ExchangeOrigin origin = originOf(exchange, KafkaPolls.startOf(exchange, receiptOf(exchange)));
        ItemShare share = new ItemShare(origin.exchangeId, ConsumerTable.isLateDelivery(exchange));
        mark(exchange, origin, share, null);
        return share;
    }

    /** The deadline of an item runs while the item waits in the consumer's batch. */
    private TimeoutStart receiptOf(Exchange item) {
        return TimeoutStart.now(clock).minusMillis(item.getClock().elapsed());
    }

    private ExchangeOrigin originOf(Exchange exchange, @Nullable TimeoutStart received) {
        TimeoutStart now = TimeoutStart.now(clock);
        return new ExchangeOrigin(String.valueOf(exchange.getExchangeId()), isAggregate(exchange), now, received);
    }

    private Trace mark(
            Exchange exchange, ExchangeOrigin origin, @Nullable ItemShare share, @Nullable TimeoutStart transaction) {
        TimeoutStart began = transaction == null ? TimeoutStart.now(clock) : transaction;
        Trace trace = new Trace(
                String.valueOf(exchange.getExchangeId()), origin, share, exchange.isTransacted() ? began : null);
        traces.set(exchange, trace);
        return trace;
    }

    /**
     * Whether the exchange is a part for which its original waits. The copy of a wire tap is not, and lacks the
     * correlation id.
     */
    private static boolean isPart(Exchange copy, ExchangeOrigin of) {
        return copy.getProperty(ExchangePropertyKey.CORRELATION_ID) != null
                && (of.isAggregate || !isAggregate(copy))
                && !ErrorHandlerDetection.isInCompletion(copy);
    }

    static boolean isAggregate(Exchange exchange) {
        return exchange.getProperty(ExchangePropertyKey.AGGREGATED_SIZE) != null;
    }
}
