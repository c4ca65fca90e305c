// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.OnLost;
import io.camelredlock.component.RedlockScope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * How a lease is held.
 *
 * @param minHold completes when the lease may be released
 */
public record HoldRules(RedlockScope scope, OnLost onLost, CompletionStage<?> minHold, boolean untilCommit) {

    public static final CompletionStage<?> NO_MIN_HOLD = CompletableFuture.completedFuture(null);

    /** The rules for a lease that Java code has passed to the route in an exchange property. */
    public static final HoldRules PASSED = new HoldRules(RedlockScope.manual, OnLost.ignore, NO_MIN_HOLD, false);

    /** The rules for a lease that is no lock of the route, such as that of a key. Its loss fails the exchange. */
    public static final HoldRules GUARDED = new HoldRules(RedlockScope.exchange, OnLost.fail, NO_MIN_HOLD, false);
}
