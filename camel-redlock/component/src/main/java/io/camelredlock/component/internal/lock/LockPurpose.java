// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import io.camelredlock.core.Lease;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.support.ExchangeHelper;

/**
 * The purpose of an exchange's lease.
 *
 * @param names the names by which later steps find the lease
 * @param ending runs when the exchange completes, before the lease is released
 */
public record LockPurpose(Kind kind, List<String> names, Ending ending) {

    /** A lease of the idempotent repository. It has no name, so no step can re-enter or release it. */
    static final LockPurpose GUARD = new LockPurpose(Kind.GUARD, List.of(), (exchange, cutShort) -> {});

    /** The kinds differ in the steps that they allow. */
    public enum Kind {
        LOCK,
        PERMIT,
        TICK,
        GUARD
    }

    /** Learns how the exchange ended. */
    @FunctionalInterface
    public interface Ending {

        /** {@code cutShort} is true if the lease was lost and the work did not run to its end. */
        void completed(Exchange exchange, boolean cutShort);
    }

    static LockPurpose lock(Lease lease) {
        return new LockPurpose(Kind.LOCK, lease.resources(), GUARD.ending());
    }

    static LockPurpose permit(List<String> name) {
        return new LockPurpose(Kind.PERMIT, name, GUARD.ending());
    }

    /** Also true if an error handler has dealt with the failure, unless it let the route continue. */
    public static boolean hasFailed(Exchange exchange) {
        return exchange.isFailed() || exchange.isRollbackOnly() || ExchangeHelper.isFailureHandled(exchange);
    }
}
