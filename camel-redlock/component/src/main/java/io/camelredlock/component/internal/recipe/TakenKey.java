// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.recipe;

import io.camelredlock.core.recipes.Once;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.camel.Exchange;
import org.apache.camel.Ordered;
import org.apache.camel.support.ExchangeHelper;
import org.apache.camel.support.SynchronizationAdapter;
import org.jspecify.annotations.Nullable;

/**
 * A key in progress and its owner: an exchange, or the repository if the caller named no exchange. Thread-safe.
 *
 * <p>It is a completion of its exchange. Camel moves completions when one exchange continues as another, as after
 * {@code seda:}, and a route cannot remove them as it can remove properties.
 */
final class TakenKey extends SynchronizationAdapter {

    /** The keys that an exchange or its original has taken. Copies inherit this property. */
    private static final String SEEN = "CamelRedlockOnceKeys";

    private final String key;
    private final Once.Claim claim;
    private final @Nullable String exchangeId;
    private final BiConsumer<TakenKey, Exchange> atEnd;

    TakenKey(String key, Once.Claim claim, @Nullable Exchange owner, BiConsumer<TakenKey, Exchange> atEnd) {
        this.key = key;
        this.claim = claim;
        this.exchangeId = owner == null ? null : owner.getExchangeId();
        this.atEnd = atEnd;
    }

    String key() {
        return key;
    }

    Once.Claim claim() {
        return claim;
    }

    boolean isHeld() {
        return claim.lease().isValid();
    }

    void attachTo(Exchange exchange) {
        List<Object> seen = new ArrayList<>(seenBy(exchange));
        seen.removeIf(other -> other instanceof TakenKey taken && !taken.isHeld());
        seen.add(this);
        exchange.setProperty(SEEN, seen);
        exchange.getExchangeExtension().addOnCompletion(this);
    }

    /** Whether the caller may confirm or remove the key. Null stands for a caller without an exchange. */
    boolean isOwnedBy(@Nullable Exchange caller) {
        if (caller == null || exchangeId == null) {
            return caller == null && exchangeId == null;
        }
        return exchangeId.equals(caller.getExchangeId())
                || caller.getExchangeExtension().containsOnCompletion(this);
    }

    /** Whether the exchange is the owner or a copy of it, which would wait for itself. */
    boolean isSeenBy(Exchange exchange) {
        return isOwnedBy(exchange) || seenBy(exchange).contains(this);
    }

    private static List<?> seenBy(Exchange exchange) {
        return exchange.getProperty(SEEN) instanceof List<?> seen ? seen : List.of();
    }

    /**
     * Whether the work must run again although Camel counts it as finished: the route rolled it back without an
     * exception, or the loss of the lease has cut it short.
     */
    boolean isUnfinished(Exchange exchange) {
        boolean failed = exchange.isFailed() || ExchangeHelper.isFailureHandled(exchange);
        return failed ? !isHeld() : exchange.isRollbackOnly();
    }

    @Override
    public void onDone(Exchange exchange) {
        atEnd.accept(this, exchange);
    }

    /** After Camel's own call of confirm or remove, and before the locks of the exchange are released. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST - 1;
    }
}
