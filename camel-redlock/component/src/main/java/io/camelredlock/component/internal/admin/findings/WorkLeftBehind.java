// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.camel.RouteNamespaces;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteLinks;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import io.camelredlock.component.internal.support.routes.UnawaitedWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
 *
 * <p>It names each queue of the route's own steps. Of the sends behind a call it names one of each kind, because
 * hundreds of callers would otherwise each list hundreds of queues.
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
            new StepSearch(WorkLeftBehind::carriesItem, WorkLeftBehind::kindsOf).passing();

    /** Sends of one kind put the same callers at risk. */
    private record KindOfSend(boolean waitsForReply, boolean waitsAnyway, Set<KindOfReader> readers) {}

    private record KindOfReader(List<String> namespaces, boolean stopsByPolicy) {
        static KindOfReader of(Route reader) {
            return new KindOfReader(
                    RouteNamespaces.namespacesOf(reader).toList(), RouteNamespaces.stopsByPolicy(reader));
        }
    }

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
        for (OutlineStep own : outline.root().reachInRoute(step -> carriesItem(step) && SENDS.findsFrom(step))) {
            List<OutlineStep> steps = Stream.concat(
                            Stream.of(own),
                            own.called().stream().flatMap(called -> SENDS_OF_ITEM.firstOfEach(called).stream()))
                    .toList();
            // We know only the first of the called steps that set a pattern, so the one without a reply counts for all.
            boolean mayDropReply = steps.stream().anyMatch(step -> step.is("setExchangePattern") && !setsInOut(step));
            for (OutlineStep step : steps) {
                expectsReply = !mayDropReply && (expectsReply || setsInOut(step));
                for (OutlineStep.Target queue : queuesOf(step)) {
                    risks.addAll(ofSend(route, queue, waits(step, queue, expectsReply)));
                }
            }
        }
        return risks;
    }

    private static boolean setsInOut(OutlineStep step) {
        return step.definition instanceof SetExchangePatternDefinition set && "InOut".equals(set.getPattern());
    }

    private static List<OutlineStep.Target> queuesOf(OutlineStep step) {
        return step.targets.stream()
                .filter(target -> StepUris.isQueue(step.context(), target)
                        && !target.uri().startsWith("stub:"))
                .toList();
    }

    private static List<?> kindsOf(OutlineStep step) {
        if (step.is("setExchangePattern")) {
            return List.of(setsInOut(step));
        }
        RouteLinks links = RouteOutlines.of(step.context()).links();
        return queuesOf(step).stream()
                .map(queue -> new KindOfSend(
                        waits(step, queue, true),
                        waits(step, queue, false),
                        links.readersOf(queue).stream().map(KindOfReader::of).collect(Collectors.toSet())))
                .toList();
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
