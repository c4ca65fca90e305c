// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.internal.support.camel.EndpointInspector;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.NextHandler;
import io.camelredlock.component.internal.support.routes.OutlineStep;
import io.camelredlock.component.internal.support.routes.Risk;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import io.camelredlock.component.internal.support.routes.RouteOutlines;
import io.camelredlock.component.internal.support.routes.StepSearch;
import io.camelredlock.component.internal.support.routes.StepUris;
import io.camelredlock.component.internal.support.routes.UnawaitedWork;
import io.camelredlock.core.LeaseLostException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;

/**
 * Finds an item whose lease moves into a queue in memory, behind which a catch-all waits. The sender has returned to
 * its consumer by then, so nothing can give the item back, and the catch-all takes a lost lease for bad input.
 *
 * <p>It does not follow the leases, and so also warns if the lease has ended before the send, or begins after it.
 */
final class HandlerBehindQueue {

    private static final StepSearch SENDS_TO_QUEUE = StepSearch.of(
            OutlineStep::isAwaited,
            step -> step.targets.stream().anyMatch(target -> StepUris.isQueue(step.context(), target)));
    private static final StepSearch CATCH_ALLS =
            StepSearch.anywhere(step -> NextHandler.isCatchAll(step, LeaseLostException.class));
    private static final StepSearch NAMING_HANDLERS =
            StepSearch.anywhere(step -> NextHandler.names(step.definition, LeaseLostException.class));

    private static final StepSearch SENDS_TO_CATCH_ALL = StepSearch.of(
                    OutlineStep::isAwaited,
                    send -> catchingReaders(send).findAny().isPresent())
            .passing();

    private HandlerBehindQueue() {}

    static List<Risk> of(RouteOutline outline) {
        Endpoint from = outline.route().getEndpoint();
        boolean mayHaveLease = outline.mayTakeLeases() || EndpointInspector.isOf(from, "file");
        if (!mayHaveLease || !ConsumerTable.profileOf(from).redelivery().isExpected()) {
            return List.of();
        }
        if (!SENDS_TO_QUEUE.findsFrom(outline.root()) || !outline.takesLeases()) {
            return List.of();
        }
        return SENDS_TO_CATCH_ALL.firstOfEach(outline.root()).stream()
                .flatMap(HandlerBehindQueue::catchingReaders)
                .limit(1)
                .map(HandlerBehindQueue::riskOf)
                .toList();
    }

    private static Stream<Route> catchingReaders(OutlineStep send) {
        RouteOutlines outlines = RouteOutlines.of(send.context());
        return send.targets.stream()
                .filter(target ->
                        StepUris.isQueue(send.context(), target) && !UnawaitedWork.waitsForReader(send, target))
                .flatMap(queue -> outlines.links().readersOf(queue).stream())
                .flatMap(reader -> outlines.find(reader).stream())
                .filter(reader -> CATCH_ALLS.findsFrom(reader.root()) && !NAMING_HANDLERS.findsFrom(reader.root()))
                .map(RouteOutline::route);
    }

    private static Risk riskOf(Route reader) {
        return new Risk(
                FindingId.HANDLER_BEHIND_QUEUE,
                "hands its item and its lease on to route '" + reader.getRouteId()
                        + "', where a handler takes every exception. After a lost lease, a good item counts as done",
                "Use direct: instead of that queue");
    }
}
