// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.spi.LogEscaping;
import io.camelredlock.core.spi.Vote;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the exception for a round without a quorum. Its message lists the nodes' answers, so that an operator sees
 * which node failed and why. Stateless.
 */
public final class QuorumFailure {

    private QuorumFailure() {}

    public static QuorumUnreachableException of(String what, Quorum quorum, List<Vote> votes) {
        return of(what, quorum, votes, "");
    }

    /** Appends a note that explains the votes. */
    public static QuorumUnreachableException of(String what, Quorum quorum, List<Vote> votes, String note) {
        String answers = votes.stream().map(Vote::toString).collect(Collectors.joining("; "));
        String others = votes.size() < quorum.nodes() ? "; the remaining nodes could not have formed a quorum" : "";
        String needs = quorum.nodes() == 1 ? " failed: " : ": needs " + quorum + "; ";
        return new QuorumUnreachableException(LogEscaping.of(what + needs + answers + others + note), votes);
    }
}
