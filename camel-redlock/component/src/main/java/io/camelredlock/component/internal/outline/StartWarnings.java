// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.outline.ConsumerProfile.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.processor.Resequencer;
import org.jspecify.annotations.Nullable;

/** Finds the shapes of a route that defeat a lock or a leadership. Outages, ticks and keys have their own warnings. */
final class StartWarnings {

    private StartWarnings() {}

    static List<String> of(RouteOutline outline) {
        List<String> warnings = new ArrayList<>();
        if (RouteNamespaces.isMaster(outline.route())
                && EndpointInspector.isOf(outline.route().getEndpoint(), "kamelet")) {
            warnings.add("has a Kamelet behind master:, but Camel runs the source of a Kamelet on every member."
                    + " Put master: into the from of the Kamelet instead");
        }
        if (ConsumerTable.profileOf(outline.route().getEndpoint()).has(Trait.SORTS) && freesThread(outline)) {
            warnings.add(
                    "sorts its files, but a lock frees the consumer's thread, so they run at once and overtake each other."
                            + " To keep the order, set synchronous=true on the consumer, or on each redlock step and RedlockPolicy");
        }
        droppedExchanges(outline)
                .forEach(which -> warnings.add("takes a lock, permit or key that may stay held after its work,"
                        + " because Camel never completes " + which
                        + ". Take it after that step, or use RedlockPolicy"));
        PlainAdoptWarning.of(outline).ifPresent(warnings::add);
        return warnings;
    }

    private static Stream<String> droppedExchanges(RouteOutline outline) {
        return outline.awaitingCompletion().stream()
                .flatMap(step ->
                        Stream.ofNullable(droppedBy(step, outline.route().getCamelContext())))
                .distinct();
    }

    private static @Nullable String droppedBy(OutlineStep step, CamelContext context) {
        if (step.is("resequence")
                && !(step.processor instanceof Resequencer batch
                        && batch.isAllowDuplicates()
                        && !batch.isIgnoreInvalidExchanges())) {
            return "an exchange that resequence drops as a duplicate or as invalid";
        }
        for (String option : List.of("discardWhenFull", "purgeWhenStopping")) {
            if (step.endpoints().anyMatch(queue -> Boolean.TRUE.equals(EndpointInspector.option(queue, option)))) {
                return "an exchange that a queue with " + option + " drops";
            }
        }
        return step.is("split")
                        && context.getCamelContextExtension()
                                .getProcessorExchangeFactory()
                                .isPooled()
                ? "a pooled exchange that has passed a split"
                : null;
    }

    /**
     * Whether a lock in the route frees the consumer's thread while it waits, so that later files can overtake. A lock
     * in a transaction keeps its thread, and after {@code threads} the route has given up the order itself. A lock in
     * an error handler frees it only when the work on its file is over.
     */
    private static boolean freesThread(RouteOutline outline) {
        return outline
                .root()
                .reach(step -> !step.keepsThread()
                        && !step.isDetached()
                        && !step.isDeadLetterChannel()
                        && !step.is("onException", "resequence"))
                .stream()
                .takeWhile(step -> !step.is("threads"))
                .flatMap(step -> step.locks.stream())
                .anyMatch(lock -> !lock.isSynchronous());
    }
}
