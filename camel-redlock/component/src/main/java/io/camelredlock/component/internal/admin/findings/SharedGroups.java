// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.HiddenRouteOptions;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.camel.Route;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.processor.idempotent.IdempotentConsumer;
import org.apache.camel.spi.BeanIntrospection;
import org.apache.camel.spi.RecoverableAggregationRepository;
import org.apache.camel.support.PluginHelper;

/**
 * Finds an aggregator that keeps the items of a clustered route in a database. Camel starts the steps of that route on
 * followers too, and so their aggregators work on the leader's tables.
 *
 * <p>Their recovery takes the leader's running batch for a crashed one. The repeat has the id of that batch, so an
 * idempotentConsumer can skip it. But a timer or a stop completes an open group, which the leader may just be adding
 * to. The larger group keeps the same id, so the idempotentConsumer would skip its new items.
 */
final class SharedGroups {

    /** Named as text, because the application may lack camel-sql. */
    private static final String JDBC = "org.apache.camel.processor.aggregate.jdbc.JdbcAggregationRepository";

    /** Camel's instance id, which all members have unless the application sets one. */
    private static final String ANY_INSTANCE = "DEFAULT";

    /** Matches a key of the exchange id and fixed text. A second placeholder may differ between the members. */
    private static final Pattern BY_EXCHANGE_ID = Pattern.compile("[^$]*\\$(simple)?\\{exchangeId}[^$]*");

    private static final String STORES =
            "has an aggregator with a JdbcAggregationRepository. If the members share its tables, ";

    private static final Risk REPEATS = new Risk(
            FindingId.FOLLOWERS_SEND_GROUPS,
            STORES + "followers take the leader's running batch for a crashed one, and send it again",
            "Put all steps after aggregate into idempotentConsumer(simple(\"${exchangeId}\"), once), where once is an"
                    + " io.camelredlock.component.RedlockIdempotentRepository. Remove forceCompletionOnStop, or a"
                    + " follower that stops can lose items");

    private static final Risk RACES = new Risk(
            FindingId.FOLLOWERS_SEND_GROUPS,
            STORES + "a follower's timer can send a group while the leader adds to it. Its items then repeat, or behind"
                    + " an idempotentConsumer some are lost",
            "Give each member tables of its own, by a repositoryName that it keeps across restarts, and set"
                    + " forceCompletionOnStop. After a crash or a lost lease, its groups wait until it restarts or leads"
                    + " again. The finding stays, so acknowledge it");

    private SharedGroups() {}

    /** Checks the clustered route, and the unclustered ones that it calls. A clustered one has its own finding. */
    static List<Risk> of(RouteOutline outline) {
        RouteOutlines outlines = RouteOutlines.of(outline.route().getCamelContext());
        Stream<Route> called = outlines.newlyCalledBy(outline, SharedGroups.class, StepSearch.AGGREGATORS::findsFrom)
                .filter(route -> !RouteNamespaces.stopsWithLeadership(route));
        return Stream.concat(Stream.of(outline.route()), called)
                .flatMap(route -> outlines.find(route).flatMap(SharedGroups::ofOwnSteps).stream())
                .toList();
    }

    /** Returns the route's one risk. If it has both, that is the race, whose cure also ends the repeats. */
    private static Optional<Risk> ofOwnSteps(RouteOutline outline) {
        Route route = outline.route();
        List<Risk> risks = outline.root()
                .nested()
                .flatMap(step -> riskOf(step, route).stream())
                .toList();
        return Stream.of(RACES, REPEATS).filter(risks::contains).findFirst().map(risk -> risk.about(route));
    }

    private static Optional<Risk> riskOf(OutlineStep step, Route route) {
        if (!(step.processor instanceof AggregateProcessor aggregator
                && aggregator.getAggregationRepository() instanceof RecoverableAggregationRepository groups
                && isJdbc(groups))) {
            return Optional.empty();
        }
        if (OpenGroups.hasTimer(aggregator)) {
            return Optional.of(RACES);
        }
        boolean isCured = skipsRepeats(step) && HiddenRouteOptions.lacksForcedCompletion(route, aggregator);
        return isCured || !recoversOthers(groups, route) ? Optional.empty() : Optional.of(REPEATS);
    }

    private static boolean isJdbc(Object groups) {
        return Stream.<Class<?>>iterate(groups.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(JDBC));
    }

    /** Whether a member recovers the batches of the others. Only some subclasses can tell their own apart. */
    private static boolean recoversOthers(RecoverableAggregationRepository groups, Route route) {
        BeanIntrospection beans = PluginHelper.getBeanIntrospection(route.getCamelContext());
        boolean isPerInstance = Boolean.TRUE.equals(beans.getOrElseProperty(groups, "recoveryByInstance", false, false))
                && !ANY_INSTANCE.equals(beans.getOrElseProperty(groups, "instanceId", ANY_INSTANCE, false));
        return groups.isUseRecovery() && !isPerInstance;
    }

    /** Whether all work on a batch is inside the idempotentConsumer of the cure. */
    private static boolean skipsRepeats(OutlineStep aggregate) {
        return aggregate.children.stream().allMatch(step -> step.is("log") || runsOncePerExchangeId(step));
    }

    private static boolean runsOncePerExchangeId(OutlineStep step) {
        return step.bean instanceof FeatureMarkers.Keys
                && step.processor instanceof IdempotentConsumer once
                && once.isEager()
                && once.isSkipDuplicate()
                && step.definition instanceof IdempotentConsumerDefinition declared
                && StepDefinitions.textOf(declared.getExpression())
                        .filter(BY_EXCHANGE_ID.asMatchPredicate())
                        .isPresent();
    }
}
