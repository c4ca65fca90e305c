// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.List;
import org.apache.camel.model.OnExceptionDefinition;

/**
 * Finds a handler that sends a failed message to an error queue in vain. The consumer's transaction includes that send,
 * and rolls back unless the handler ends the failure. The check looks only at routes that work under a leadership or a
 * lease, because we advise the transaction for those.
 */
final class ErrorQueues {

    private static final Risk ROLLED_BACK = new Risk(
            FindingId.ERROR_QUEUE_ROLLED_BACK,
            "has an onException that sends to the broker of its transacted consumer, and leaves the failure in place."
                    + " The rollback undoes that send, so nothing arrives in the error queue",
            "Give that onException handled(true), or send through a component with a connection factory of its own");

    private static final StepSearch BROKERS =
            new StepSearch(step -> !step.isDetached(), RouteOutline::brokersOf).passing();

    private ErrorQueues() {}

    static List<Risk> of(RouteOutline outline) {
        boolean isUndone =
                ConsumerTable.profileOf(outline.route().getEndpoint()).has(Trait.SHARES_SESSION)
                        && (RouteNamespaces.stopsWithLeadership(outline.route()) || outline.takesLeases())
                        && outline.root().children.stream()
                                .filter(ErrorQueues::leavesFailure)
                                .flatMap(clause -> BROKERS.firstOfEach(clause).stream())
                                .anyMatch(outline::sendsToOwnBroker);
        return isUndone ? List.of(ROLLED_BACK) : List.of();
    }

    private static boolean leavesFailure(OutlineStep step) {
        return step.definition instanceof OnExceptionDefinition clause
                && !StepDefinitions.mayHandle(clause, false)
                && !StepDefinitions.mayContinue(clause);
    }
}
