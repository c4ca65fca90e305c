// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.operations;

import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.internal.lock.common.LockStepParameters;
import io.camelredlock.component.internal.lock.common.StepResult;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * A producer's work on an exchange: an operation on a lock, or a recipe that builds on those. It lets
 * {@code oncePerTick} use {@link RedlockProducer}, although this package must not depend on that of the schedules.
 */
@FunctionalInterface
public interface EndpointStep {

    EndpointStep LOCK = LockOperations::begin;

    /**
     * Runs when the producer starts, after the options have been checked. The resource is null if each exchange has its
     * own.
     */
    default void start(CamelContext context, @Nullable String resource) throws Exception {}

    StepResult.Pending begin(LockOperations operations, LockStepParameters call, Exchange exchange)
            throws LockNotHeldException;
}
