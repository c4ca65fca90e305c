// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.connection.ConnectionFailureText;
import java.util.Optional;

/**
 * Whether a node takes commands now. Immutable, so that a submitter needs one read.
 *
 * @param reason why the node does not vote; empty if it does
 */
record NodeState(Phase phase, String reason) {

    enum Phase {
        /** Commands wait in the queue. */
        CONNECTING,
        /** Connected, inspected, and fit to vote. */
        VOTING,
        /** The server must not vote, but it still gets releases. */
        INELIGIBLE,
        /** The node has left a replica to find the master. Releases are refused as well, and delivered later. */
        LEFT_REPLICA,
        DISCONNECTED
    }

    static final NodeState CONNECTING = new NodeState(Phase.CONNECTING, "connecting");
    static final NodeState VOTING = new NodeState(Phase.VOTING, "");

    static NodeState ineligible(String reason) {
        return new NodeState(Phase.INELIGIBLE, reason);
    }

    static NodeState disconnected(String cause) {
        return new NodeState(Phase.DISCONNECTED, "not connected: " + cause);
    }

    boolean isVoting() {
        return phase == Phase.VOTING;
    }

    /** Whether the server, or the way to it, has turned the node away. Silence is no refusal. */
    boolean isRefused() {
        return phase != Phase.CONNECTING && !isVoting() && !reason.contains(ConnectionFailureText.NO_ANSWER);
    }

    /** The answer to a command that the node does not take. */
    Optional<Answer> refusal(Verb verb) {
        return switch (phase) {
            case CONNECTING, VOTING -> Optional.empty();
            case INELIGIBLE -> verb.isRelease() ? Optional.empty() : Optional.of(Answer.ineligible(reason));
            case LEFT_REPLICA -> Optional.of(Answer.ineligible(reason));
            case DISCONNECTED ->
                Optional.of(Answer.failed(verb.isRelease() ? reason + "; the release follows" : reason));
        };
    }
}
