// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import io.camelredlock.component.internal.camel.EndpointInspector;
import io.camelredlock.component.internal.camel.RouteNamespaces;
import io.camelredlock.component.internal.outline.FindingId;
import io.camelredlock.component.internal.outline.OutlineStep;
import io.camelredlock.component.internal.outline.Risk;
import io.camelredlock.component.internal.outline.RouteOutline;
import io.camelredlock.component.internal.outline.RouteOutlines;
import io.camelredlock.component.internal.outline.StepSearch;
import io.camelredlock.component.internal.outline.StepUris;
import io.camelredlock.component.internal.outline.UnawaitedWork;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Endpoint;
import org.apache.camel.ExchangePattern;
import org.apache.camel.Route;
import org.apache.camel.model.SetExchangePatternDefinition;
import org.apache.camel.model.ToDefinition;
import org.apache.camel.model.ToDynamicDefinition;
import org.apache.camel.processor.OnCompletionProcessor;
import org.apache.camel.spi.ShutdownAware;

/**
 * Finds the work of a clustered route for which a change of leader does not wait: that in a queue, and in a parallel
 * completion. Such work may fail half done, or run beside that of the next leader.
 */
final class WorkLeftBehind {

    private static final String WAITS = "set waitForTaskToComplete=Always&timeout=0 on the send";

    /**
     * Whether this release of Camel counts the pending work of an onCompletion block. A drain then waits for it, as for
     * each step that has such a count.
     */
    private static final boolean COUNTS_COMPLETIONS = ShutdownAware.class.isAssignableFrom(OnCompletionProcessor.class);

    private static final Risk COMPLETION = new Risk(
            FindingId.PARALLEL_COMPLETION,
            "has an onCompletion block on a thread of its own, for which no change of leader waits, so the block may fail half done",
            "Remove its parallelProcessing or executorService");

    private static final StepSearch SENDS = StepSearch.anywhere(step -> step.is("setExchangePattern")
            || step.targets.stream().anyMatch(target -> StepUris.isQueue(step.context(), target)));

    private static final StepSearch SENDS_OF_ITEM =
            new StepSearch(WorkLeftBehind::carriesItem, SENDS.labels()).passing();

    private WorkLeftBehind() {}

    static List<Risk> of(RouteOutline outline) {
        List<Risk> risks = new ArrayList<>();
        if (!COUNTS_COMPLETIONS
                && outline.root()
                        .nested()
                        .anyMatch(step -> step.is("onCompletion") && UnawaitedWork.isNeverCounted(step))) {
            risks.add(COMPLETION);
        }
        Route route = outline.route();
        boolean expectsReply = route.getEndpoint().getExchangePattern() == ExchangePattern.InOut;
        List<OutlineStep> sends = SENDS.findsFrom(outline.root()) ? SENDS_OF_ITEM.allFrom(outline.root()) : List.of();
        for (OutlineStep step : sends) {
            if (step.definition instanceof SetExchangePatternDefinition set) {
                expectsReply = "InOut".equals(set.getPattern());
            }
            for (OutlineStep.Target target : step.targets) {
                if (StepUris.isQueue(route.getCamelContext(), target)
                        && !target.uri().startsWith("stub:")) {
                    risks.addAll(ofSend(route, target, waits(step, target, expectsReply)));
                }
            }
        }
        return risks;
    }

    /**
     * Whether the step works on the item itself. The other steps carry side messages and failures, which nobody expects
     * a leader to finish.
     */
    private static boolean carriesItem(OutlineStep step) {
        return step.isOnMainPath() && !step.isDeadLetterChannel() && !step.is("wireTap", "onCompletion", "doCatch");
    }

    private static boolean waits(OutlineStep send, OutlineStep.Target queue, boolean expectsReply) {
        Endpoint endpoint = queue.endpoint();
        String waits = endpoint == null
                ? queue.uri()
                : "waitForTaskToComplete=" + EndpointInspector.option(endpoint, "waitForTaskToComplete");
        String pattern = send.definition instanceof ToDefinition fixed
                ? fixed.getPattern()
                : send.definition instanceof ToDynamicDefinition dynamic ? dynamic.getPattern() : null;
        boolean asks = pattern == null ? expectsReply || send.is("enrich") : pattern.equals("InOut");
        return waits.contains("waitForTaskToComplete=Always")
                || (asks && !waits.contains("waitForTaskToComplete=Never"));
    }

    /** Returns the risks of one send to a queue. A queue that no route reads counts as outside the namespace. */
    private static List<Risk> ofSend(Route sender, OutlineStep.Target queue, boolean waits) {
        List<Route> inside = RouteOutlines.of(sender.getCamelContext()).links().readersOf(queue).stream()
                .filter(reader -> RouteNamespaces.shareOne(reader, sender))
                .toList();
        String sends = "sends to " + StepUris.baseOf(queue.uri());
        if (inside.isEmpty() && !waits) {
            return List.of(new Risk(
                    FindingId.QUEUE_OUTLASTS_LEADER,
                    sends
                            + ", which is outside its namespace, and does not wait. So the queued work can run beside the next leader,"
                            + " which may do those items again",
                    "Use direct:, or " + WAITS + ". Send a side message with wireTap"));
        }
        if (RouteNamespaces.stopsByPolicy(sender)
                && inside.stream()
                        .anyMatch(reader -> !reader.equals(sender) && RouteNamespaces.stopsByPolicy(reader))) {
            return List.of(new Risk(
                    FindingId.QUEUE_STOPS_FIRST,
                    sends + ", whose route a ClusteredRoutePolicy may stop first, so that items stay in memory",
                    "Remove both policies, put master: on this route, and " + WAITS));
        }
        return List.of();
    }
}
