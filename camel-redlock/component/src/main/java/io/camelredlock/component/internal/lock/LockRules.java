// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.component.RedlockScope;
import io.camelredlock.core.Redlock;
import java.time.Duration;
import java.util.List;
import org.apache.camel.Endpoint;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePropertyKey;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/** Rejects options and uses of a lock that cannot work. */
final class LockRules {

    private LockRules() {}

    /**
     * Validates the options when an endpoint or policy starts.
     *
     * @throws IllegalArgumentException with the conflicting options and their values
     */
    static void check(LockSettings settings, Redlock redlock) {
        if (settings.getMinHold() < 0 || settings.getMinHold() > settings.getMaxHold()) {
            throw new IllegalArgumentException("minHold " + settings.getMinHold() + " ms must be between 0 and maxHold "
                    + settings.getMaxHold() + " ms");
        }
        redlock.check(LockCall.acquire(List.of("any"), settings).request(redlock, settings));
    }

    static void checkHandoverTtl(@Nullable Long millis, Redlock redlock) {
        if (millis == null) {
            return;
        }
        try {
            redlock.check(redlock.request("any").ttl(Duration.ofMillis(millis)));
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException("handoverTtl: " + refused.getMessage(), refused);
        }
    }

    /** Resources that were locked together form one lease, which cannot be split. */
    static void refusePart(List<String> resources, ExchangeLock lock) {
        List<String> held = lock.lease().resources();
        if (!resources.containsAll(held)) {
            throw new IllegalArgumentException("the exchange has locked " + held + " together, and"
                    + " can only release them together: name them all instead of " + resources
                    + ", or acquire each in a separate step");
        }
    }

    /** A unit of work without a route belongs to one call of a ProducerTemplate, whose end would release the lock. */
    static void refuseScopeOfOneCall(LockSettings settings, Exchange exchange) {
        UnitOfWork work = exchange.getUnitOfWork();
        if (settings.getScope() == RedlockScope.exchange && work != null && work.getRoute() == null) {
            throw new IllegalArgumentException("outside of a route the lock would be released at the end of this call:"
                    + " set scope=manual, and release it, or acquire it in a route");
        }
        if (settings.getScope() == RedlockScope.exchange && isRecipient(settings, exchange)) {
            throw new IllegalArgumentException(
                    "a recipientList sends a copy of the exchange, at whose end the lock would be"
                            + " released at once: use toD(\"redlock:...\") instead, or shareUnitOfWork");
        }
    }

    /** Whether a recipientList sends directly to the endpoint, in a separate unit of work. */
    private static boolean isRecipient(LockSettings settings, Exchange exchange) {
        Object recipient = exchange.getProperty(ExchangePropertyKey.RECIPIENT_LIST_ENDPOINT);
        return settings instanceof Endpoint endpoint
                && endpoint.getEndpointUri().equals(recipient)
                && exchange.getProperty(ExchangePropertyKey.CORRELATION_ID) != null
                && exchange.getUnitOfWork() != null
                && exchange.getUnitOfWork().routeStackLevel() <= 1;
    }
}
