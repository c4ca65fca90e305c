// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.RedlockOperation;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FeatureMarkers;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;

/**
 * Finds a {@code oncePerTick} step with {@code lockName} whose <i>label</i>, the name in the path of its URI, is also a
 * namespace. A pause of that namespace would skip the step's ticks too.
 */
public final class JobLabels {

    private JobLabels() {}

    /**
     * Returns the check for one cluster service. The predicate tells whether operators can pause a namespace of this
     * name.
     */
    public static Check check(Predicate<String> isNamespace) {
        return Check.of(
                JobLabels.class,
                outline -> outline.root()
                        .nested()
                        .flatMap(OutlineStep::endpoints)
                        .flatMap(endpoint -> labelOf(endpoint).stream())
                        .filter(label -> isNamespace.test(label) && !stopsWith(label, outline.route()))
                        .map(JobLabels::riskOf)
                        .toList());
    }

    private static Optional<String> labelOf(Endpoint endpoint) {
        return endpoint instanceof FeatureMarkers.Step step
                        && step.getOperation() == RedlockOperation.oncePerTick
                        && step.getLockName() != null
                ? Optional.of(step.getResource())
                : Optional.empty();
    }

    /**
     * Whether the route stops with the namespace. That is harmless: the pause then stops the route's consumer too, so
     * its items stay in their source.
     */
    private static boolean stopsWith(String namespace, Route route) {
        return RouteNamespaces.stopsWithLeadership(route)
                && RouteNamespaces.namespacesOf(route).anyMatch(namespace::equals);
    }

    private static Risk riskOf(String label) {
        return new Risk(
                FindingId.JOB_LABEL_IS_NAMESPACE,
                "has a oncePerTick step whose label '" + label
                        + "' is also a namespace. A pause of that namespace skips the"
                        + " step's ticks for good, and the consumer counts their items as done",
                "Give the step another label before its lockName");
    }
}
