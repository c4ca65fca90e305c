// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Verb;
import java.util.Optional;

/** Whether a node takes commands now, and what it answers if not. Immutable, so that a submitter needs one read. */
public final class NodeState {

    /** The node is connecting, and commands wait in the queue. */
    static final NodeState STARTING = new NodeState("connecting", Optional.empty(), Optional.empty());

    /** Connected, inspected, and fit to vote. */
    static final NodeState VOTING = new NodeState("ok", Optional.empty(), Optional.empty());

    private final String condition;
    private final Optional<Answer> refusal;
    private final Optional<Answer> releaseRefusal;

    private NodeState(String condition, Optional<Answer> refusal, Optional<Answer> releaseRefusal) {
        this.condition = condition;
        this.refusal = refusal;
        this.releaseRefusal = releaseRefusal;
    }

    /** The server must not vote, but it still gets releases. */
    public static NodeState ineligible(String reason) {
        return new NodeState(reason, Optional.of(Answer.ineligible(reason)), Optional.empty());
    }

    public static NodeState disconnected(String cause) {
        String reason = "not connected: " + cause;
        return new NodeState(
                reason,
                Optional.of(Answer.failed(reason)),
                Optional.of(Answer.failed(reason + "; the release follows")));
    }

    /** The same state without a connection, so that releases are refused as well and delivered later. */
    NodeState hungUp() {
        return new NodeState(condition, refusal, refusal);
    }

    /** {@code ok}, or why the node does not vote. */
    String condition() {
        return condition;
    }

    /** The answer to a command that is not taken. */
    Optional<Answer> refusal(Verb verb) {
        return verb.isRelease() ? releaseRefusal : refusal;
    }
}
