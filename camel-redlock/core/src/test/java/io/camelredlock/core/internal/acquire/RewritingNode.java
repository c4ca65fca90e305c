// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ForwardingNode;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.NodeListener;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A connection that rewrites the evidence of every reply. */
record RewritingNode(ModelNode link, UnaryOperator<Evidence> rewrite) implements ForwardingNode {

    @Override
    public Optional<Answer> submit(Call call) {
        call.begin();
        return link.submit(
                new Call(call.command(), answer -> call.answer(answer.withEvidence(rewrite.apply(answer.evidence())))));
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
                listener.observed(self, rewrite.apply(evidence));
            }
        });
    }
}
