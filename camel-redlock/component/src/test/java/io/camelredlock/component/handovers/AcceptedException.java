// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.handovers.Partner.Fault;
import java.util.List;
import java.util.stream.Stream;

/** The rows of the manual's table of exceptions, and what each lets a partner see. */
enum AcceptedException {
    LONG_QUEUED_WORK("`master:` sends to a queue outside the namespace, and that work takes over a second"),
    ITEM_LEAVES_QUEUE("a queue's route is behind `master:`"),
    QUEUE_UNDER_POLICY("a route with `ClusteredRoutePolicy` sends to a queue outside the namespace"),
    QUEUE_STOPS_FIRST("both ends of a queue have `ClusteredRoutePolicy`"),
    PARALLEL_ON_COMPLETION("`onCompletion` with `parallelProcessing`"),
    OPEN_GROUPS("an aggregator in memory, without `forceCompletionOnStop` or `completeAllOnStop`"),
    GROUPS_AT_SUSPENSION("an aggregator in memory under `ClusteredRoutePolicy`, when the context is suspended"),
    LATE_ACKNOWLEDGEMENT("a poller acknowledges after its exchange has left the route"),
    BESIDE_REDLOCK_ROUTE("such a poller together with a route from `redlock:`"),
    NOT_SUSPENDABLE("a consumer that Camel cannot suspend");

    /** The first cell of the row. */
    final String row;

    AcceptedException(String row) {
        this.row = row;
    }

    /** Returns the faults that the manual admits for a case that has been played. */
    static List<Fault> faultsOf(HandOverCase cell, Partner partner, boolean closedAheadOfCamel) {
        boolean keptSecond = partner.pauseBetween(HandOver.OLD, HandOver.NEXT).toSeconds() >= 1;
        return Stream.of(Fault.values())
                .filter(fault -> Stream.of(values())
                        .filter(exception ->
                                !(closedAheadOfCamel && cell.input().polls() && exception.isAvoidedByDrainOfStop()))
                        .anyMatch(exception -> exception.admits(fault, cell, keptSecond)))
                .toList();
    }

    /** That drain waits for unclustered queues and for a short acknowledgement before it disconnects a poller. */
    private boolean isAvoidedByDrainOfStop() {
        return this == LONG_QUEUED_WORK || this == LATE_ACKNOWLEDGEMENT;
    }

    private boolean admits(Fault fault, HandOverCase cell, boolean keptSecond) {
        Flow flow = cell.flow();
        boolean outlivesLease = flow.leavesNamespace() && fault != Fault.LOST;
        return switch (this) {
            case LONG_QUEUED_WORK -> cell.isMaster() && outlivesLease && keptSecond;
            // HandOverCase avoids the moment of src-docs/internals/known-faults.md#a-queued-item-is-overlooked.
            case ITEM_LEAVES_QUEUE -> false;
            case QUEUE_UNDER_POLICY -> !cell.isMaster() && outlivesLease;
            // HandOverCase leaves these cases out: src-docs/reference/findings.md#clustered-routes
            // and src-docs/internals/known-faults.md#a-poller-acknowledges-too-late.
            case QUEUE_STOPS_FIRST, BESIDE_REDLOCK_ROUTE -> false;
            case PARALLEL_ON_COMPLETION ->
                flow == Flow.PARALLEL_ON_COMPLETION
                        && (fault == Fault.LOST || (fault == Fault.TWO_AT_ONCE && (keptSecond || !cell.isMaster())));
            case OPEN_GROUPS -> flow == Flow.FORGETFUL_AGGREGATE && fault == Fault.LOST;
            case GROUPS_AT_SUSPENSION ->
                !cell.isMaster()
                        && flow == Flow.AGGREGATE
                        && cell.event() == Event.SUSPEND_CONTEXT
                        && fault == Fault.LOST;
            case LATE_ACKNOWLEDGEMENT -> cell.input() == Input.ACKNOWLEDGING_POLL && fault != Fault.LOST;
            case NOT_SUSPENDABLE ->
                !cell.input().isSuspendable()
                        && switch (fault) {
                            case DONE_TWICE -> true;
                            case LOST ->
                                !cell.stopsConsumerFirst()
                                        && (flow.worksAfterAcknowledgement()
                                                || cell.input() == Input.NEVER_REDELIVERING);
                            case TWO_AT_ONCE -> flow == Flow.WIRE_TAP && !cell.isMaster();
                        };
        };
    }
}
