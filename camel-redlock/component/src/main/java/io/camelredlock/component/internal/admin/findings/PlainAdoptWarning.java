// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.internal.support.routes.ConsumerProfile;
import io.camelredlock.component.internal.support.routes.ConsumerProfile.Trait;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.StepDefinitions;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns of a plain adopt behind a queue, where a message can outlive its hand-over string. The step then refuses the
 * message, which may be lost.
 */
final class PlainAdoptWarning {

    private static final Risk RISK = new Risk(
            FindingId.PLAIN_ADOPT,
            "can lose messages: operation=adopt refuses a message that has waited longer"
                    + " than handoverTtl, is delivered again, or has met a restart or fail-over of Redis",
            "Use operation=adoptOrAcquire, and check your stored state if the header CamelRedlockAdopted is false."
                    + " Or handle " + HandoverRefusedException.class.getName()
                    + " in an onException or doCatch that names it");

    private static final StepSearch UNHANDLED_REFUSALS = StepSearch.of(
            step -> step.children.stream().noneMatch(PlainAdoptWarning::handlesRefusal),
            step -> StepUris.mayRefuse(step.context(), step));

    private PlainAdoptWarning() {}

    static Optional<Risk> of(RouteOutline outline) {
        ConsumerProfile source = ConsumerTable.profileOf(outline.route().getEndpoint());
        boolean isQueue = source.has(Trait.CAN_WAIT);
        return isQueue && outline.mayTakeLeases() && UNHANDLED_REFUSALS.findsFrom(outline.root())
                ? Optional.of(RISK)
                : Optional.empty();
    }

    /**
     * Whether the clause deals with a refused adoption. One that catches a superclass counts only if it acquires the
     * lock itself. Otherwise it sets a good message aside with the bad ones.
     */
    private static boolean handlesRefusal(OutlineStep clause) {
        List<String> caught = StepDefinitions.caughtBy(clause.definition);
        return caught.contains(HandoverRefusedException.class.getName())
                || (Stream.<Class<?>>iterate(HandoverRefusedException.class, Objects::nonNull, Class::getSuperclass)
                                .anyMatch(type -> caught.contains(type.getName()))
                        && StepSearch.LOCKS.findsFrom(clause));
    }
}
