// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.work;

import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import java.util.function.BooleanSupplier;

/**
 * The leases of an exchange depend on these facts about one step, which come from the model of its route.
 *
 * @param isOutermost whether the step is a direct child of its route
 * @param isSentAway whether it belongs to a parallel onCompletion, whose copy no step makes and nobody waits for
 * @param sharesUnit whether its copies share the unit of work
 * @param polls whether it fetches another exchange, whose properties replace this one's
 * @param isForFailures whether it belongs to an onException
 * @param isOfHandler whether it belongs to another handler, such as a doCatch or an onCompletion
 * @param mayDropExchange whether Camel may never end the step, as in a pool that discards tasks or has stopped
 */
public record StepFacts(
        StepInProgress.Kind kind,
        boolean isOutermost,
        boolean isSentAway,
        boolean sharesUnit,
        boolean sends,
        boolean polls,
        boolean pollsQueue,
        boolean pollHasTimeout,
        boolean isForFailures,
        boolean isOfHandler,
        BooleanSupplier mayDropExchange) {}
