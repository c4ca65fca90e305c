// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.NamespacePolicy;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepSearch;
import java.util.List;
import org.apache.camel.spi.IdempotentRepository;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;

/**
 * Reports how a change of leader makes the consumer of a clustered route lose or repeat items, as {@link ConsumerTable}
 * knows it. It leaves out a harm that the rest of the route averts.
 */
final class ClusteredSources {

    /** Finds an idempotentConsumer whose repository can outlast this member. */
    private static final StepSearch SKIPS_REPEATS = StepSearch.beforeDeadLetters(
            step -> step.bean instanceof IdempotentRepository && !(step.bean instanceof MemoryIdempotentRepository));

    private ClusteredSources() {}

    static List<Risk> of(RouteOutline outline) {
        return ConsumerTable.profileOf(outline.route().getEndpoint()).ifClustered().stream()
                .filter(risk -> !averts(outline, risk.id()))
                .toList();
    }

    private static boolean averts(RouteOutline outline, FindingId harm) {
        return switch (harm) {
            case FILES_REMEMBERED_IN_MEMORY, KAFKA_REPEATS_POLL -> SKIPS_REPEATS.findsFrom(outline.root());
            case KAFKA_FORGETS_POSITION -> outline.root().nested().anyMatch(step -> step.is("resumable"));
            case QUARTZ_FIRST_FIRING -> !RouteNamespaces.isMaster(outline.route());
            case RABBITMQ_PREFETCHES ->
                outline.route().getRoutePolicyList().stream().anyMatch(NamespacePolicy.class::isInstance);
            default -> false;
        };
    }
}
