// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import io.camelredlock.component.handovers.Partner.Act;
import io.camelredlock.core.harness.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One cell of the matrix.
 *
 * @param isMaster whether the routes use {@code master:}, and not {@code ClusteredRoutePolicy}
 * @param stopsConsumerFirst whether the first route has the option that stops its consumer first
 */
record HandOverCase(boolean isMaster, Input input, Flow flow, Event event, boolean stopsConsumerFirst) {

    HandOverCase(boolean isMaster, Input input, Flow flow, Event event) {
        this(isMaster, input, flow, event, false);
    }

    static Stream<HandOverCase> all() {
        List<HandOverCase> cases = new ArrayList<>();
        for (Input input : Input.values()) {
            for (Flow flow : Flow.values()) {
                for (Event event : Event.values()) {
                    cases.add(new HandOverCase(true, input, flow, event));
                    cases.add(new HandOverCase(false, input, flow, event));
                    cases.add(new HandOverCase(true, input, flow, event, true));
                }
            }
        }
        return cases.stream().filter(HandOverCase::exists);
    }

    private boolean exists() {
        if (stopsConsumerFirst && input.isSuspendable()) {
            return false;
        }
        if (!isMaster && flow == Flow.SEDA_IN_NAMESPACE) {
            // At the other events Camel's policy stops its routes in any order, and may wait for its time-out.
            // Before a move, that is harmless only if the sender has been suspended.
            // See src-docs/reference/findings.md#clustered-routes.
            boolean isFedDuringMove = event == Event.BALANCE && !input.isSuspendable();
            return !input.isReal()
                    && event != Event.STOP_VIEW
                    && event != Event.RESIGN
                    && event != Event.DISABLE
                    && !isFedDuringMove;
        }
        return switch (input) {
            case FOLDER -> flow == Flow.PARALLEL_SPLIT || flow == Flow.SEDA;
            case FTP -> flow == Flow.LOCK_STEP || (flow == Flow.SEDA && event == Event.STOP_CONTEXT);
            case DURABLE_JMS -> flow == Flow.LOCK_STEP;
            default -> !flow.isControl() && (isMaster || flow != Flow.SEDA_BEHIND_DIRECT);
        };
    }

    /** What the old leader has just begun when the event comes. The next seed takes the other moment. */
    Act moment() {
        if (input == Input.NEVER_REDELIVERING
                || (input == Input.FTP && flow == Flow.SEDA)
                || (input == Input.ACKNOWLEDGING_POLL && flow == Flow.SAME_THREAD)) {
            return Act.READ; // at the other moment, the drain has no part in the outcome
        }
        Act early = mayOverlookQueuedItem() ? Act.WORK : Act.READ;
        return (diagonal() + Samples.SEED) % 2 == 0 ? early : Act.ACKNOWLEDGE;
    }

    /**
     * At these events Camel trusts a single count, which right after a read can miss the item, as {@code
     * ItemLeavingQueueIT} shows. To admit that fault here would also excuse a stop that never waits for the queue. See
     * src-docs/internals/known-faults.md#a-queued-item-is-overlooked.
     */
    private boolean mayOverlookQueuedItem() {
        return isMaster
                && flow == Flow.SEDA_IN_NAMESPACE
                && (event == Event.STOP_CONTEXT || event == Event.SUSPEND_CONTEXT || event == Event.STOP_ROUTE);
    }

    boolean hasThreeNodes() {
        return diagonal() % 3 == 0;
    }

    @SuppressWarnings("EnumOrdinal") // neighbouring cells only have to differ
    private int diagonal() {
        return input.ordinal() + flow.ordinal() + event.ordinal();
    }

    @Override
    public String toString() {
        return (isMaster ? "MASTER" : "POLICY") + "-" + input + "-" + flow + "-" + event
                + (stopsConsumerFirst ? "-CONSUMER_FIRST" : "");
    }
}
