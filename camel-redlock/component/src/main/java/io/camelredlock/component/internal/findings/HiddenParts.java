// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import io.camelredlock.component.internal.camel.NamespacePolicy;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import io.camelredlock.component.internal.outline.ConsumerTable;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import io.camelredlock.component.internal.outline.StepSearch;
import java.util.List;
import org.apache.camel.AggregationStrategy;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.model.ProcessorDefinitionHelper;
import org.apache.camel.processor.MulticastProcessor;
import org.apache.camel.processor.RecipientList;
import org.apache.camel.processor.aggregate.UseLatestAggregationStrategy;
import org.apache.camel.processor.aggregate.UseOriginalAggregationStrategy;
import org.apache.camel.support.DefaultExchange;
import org.jspecify.annotations.Nullable;

/**
 * Finds an aggregation strategy that can hide failed parts. If a route stops during an outage of Redis, the parts that
 * wait for a lock fail. A strategy that drops those failures lets the source count the item as done. Routes under
 * {@code master:} or our policy are safe, because such an item fails with its term, whatever its strategy does.
 */
final class HiddenParts {

    private static final StepSearch LOCKS = StepSearch.of(OutlineStep::isAwaited, OutlineStep::isLock);
    private static final StepSearch HIDING =
            StepSearch.of(OutlineStep::isAwaited, step -> mayHideFailure(step) && LOCKS.findsFrom(step));

    private HiddenParts() {}

    static List<Risk> of(RouteOutline outline) {
        Route route = outline.route();
        if (!outline.mayTakeLeases()
                || RouteNamespaces.isMaster(route)
                || route.getRoutePolicyList().stream().anyMatch(NamespacePolicy.class::isInstance)
                || !ConsumerTable.profileOf(route.getEndpoint()).has(Trait.REDELIVERS)) {
            return List.of();
        }
        return HIDING.firstOfEach(outline.root(), any -> true).stream()
                .map(HiddenParts::riskOf)
                .toList();
    }

    private static Risk riskOf(OutlineStep step) {
        return new Risk(
                FindingId.STRATEGY_HIDES_PARTS,
                "can lose the rest of an item if it stops during an outage of Redis: the parts of the "
                        + step.definition.getShortName() + " in route '"
                        + ProcessorDefinitionHelper.getRouteId(step.definition)
                        + "' then get no lock, and its aggregation strategy can hide that, so the item counts as done",
                "Give that step stopOnException(). Store a bad part in a doCatch, or in an onException with continued(true), that names"
                        + " only the exceptions of bad input, because handled(true) or a dead letter channel would now drop the"
                        + " remaining parts. If your strategy handles failed parts, acknowledge this finding");
    }

    /**
     * Whether the step's strategy may drop the failure of a part. It cannot with a shared unit of work, where Camel
     * copies the failure of each part to the result of the strategy.
     */
    private static boolean mayHideFailure(OutlineStep step) {
        if (step.processor instanceof RecipientList list) {
            return !list.isStopOnException()
                    && !list.isShareUnitOfWork()
                    && !passesFailureOn(list.getAggregationStrategy(), step);
        }
        return step.processor instanceof MulticastProcessor parts
                && !parts.isStopOnException()
                && !parts.isShareUnitOfWork()
                && !passesFailureOn(parts.getAggregationStrategy(), step);
    }

    /**
     * Whether the strategy is known to pass a failure on. Only Camel's own classes count, because a subclass is the
     * application's code, which a check must not run.
     */
    private static boolean passesFailureOn(@Nullable AggregationStrategy strategy, OutlineStep step) {
        if (strategy != null && strategy.getClass() == UseOriginalAggregationStrategy.class) {
            Exchange failed = new DefaultExchange(step.context());
            failed.setException(new IllegalStateException());
            Exchange whole = new DefaultExchange(step.context());
            // Its option propagateException has no getter, so a copy has to show it.
            ((UseOriginalAggregationStrategy) strategy).newInstance(whole).aggregate(null, failed);
            return whole.isFailed();
        }
        return strategy == null || strategy.getClass() == UseLatestAggregationStrategy.class;
    }
}
