// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.activity.ExchangeActivity;
import io.camelredlock.component.internal.exchange.activity.RunningParts;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.QueueFollower;
import java.util.function.BiConsumer;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;

/**
 * An exchange that uses leases, and its {@link Use} of each. Every copy of the exchange sees this object. Sequential
 * parts with a shared unit of work store their acquisitions here too. Any other copy has an object of its own, so
 * parallel parts exclude each other. Thread-safe.
 */
public final class HoldingExchange {

    public final UseSet uses = new UseSet();
    public final ExchangeActivity activity;
    public final QueueFollower follower;

    /** Set while the sequential parts of the exchange store their leases here, to re-enter each other's. */
    public volatile boolean takesParts;

    /** Set when the exchange has run its last step. That of a parallel part comes long before its completions. */
    private volatile boolean isFinished;

    /** {@code onSend} gets this object and the queued exchange. */
    public HoldingExchange(ExchangeLineage lineage, BiConsumer<HoldingExchange, Exchange> onSend) {
        activity = new ExchangeActivity(lineage, new RunningParts(uses::hasLostLock));
        follower = new QueueFollower(queued -> onSend.accept(this, queued));
    }

    public String exchangeId() {
        return activity.lineage.exchangeId();
    }

    /** Whether the exchange stores its new leases here. */
    public boolean stores(Exchange exchange) {
        boolean isOwn = exchangeId().equals(exchange.getExchangeId())
                || (takesParts && exchangeId().equals(exchange.getProperty(ExchangePropertyKey.CORRELATION_ID)));
        return isOwn && !isFinished && activity.isOwnedBy(exchange);
    }

    /** False if the exchange and its copies can forget this object. */
    public boolean isOpen() {
        return takesParts || !uses.newestOpen().isEmpty();
    }

    public boolean isFinished() {
        return isFinished;
    }

    public void finish() {
        isFinished = true;
    }
}
