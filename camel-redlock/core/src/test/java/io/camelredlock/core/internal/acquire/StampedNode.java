// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Call;
import io.camelredlock.core.ClockSample;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Node;
import io.camelredlock.core.NodeListener;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelNode;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A connection that notes when it sent and received by a clock that is ahead of the model's. */
record StampedNode(ModelNode link, LongSupplier aheadNanos) implements ForwardingNode {

    private Evidence stamped(Evidence shown) {
        ClockSample clock = shown.clock();
        long ahead = aheadNanos.getAsLong();
        ClockSample moved =
                new ClockSample(clock.nodeMillis(), clock.sentNanos() + ahead, clock.receivedNanos() + ahead);
        return shown.withClock(moved);
    }

    @Override
    public Optional<Answer> submit(Call call) {
        call.begin();
        return link.submit(
                new Call(call.command(), answer -> call.answer(answer.withEvidence(stamped(answer.evidence())))));
    }

    @Override
    public void start(NodeListener listener) {
        Node self = this;
        link.start(new NodeListener() {
            @Override
            public void available(Node node) {
                listener.available(self);
            }

            @Override
            public void released(Node node, Resource resource) {
                listener.released(self, resource);
            }

            @Override
            public void watching(Node node, Resource resource) {
                listener.watching(self, resource);
            }

            @Override
            public void observed(Node node, Evidence evidence) {
                listener.observed(self, stamped(evidence));
            }
        });
    }
}
