// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Holder;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the nodes who holds a resource, without trying to acquire it. A member that does not compete learns the leader
 * this way, and a scheduled job learns whether some member is running it. Stateless.
 */
public final class InspectRound {

    private InspectRound() {}

    /** Returns the holder that a quorum names. Fails if too few nodes answer. */
    public static CompletableFuture<Optional<Holder>> run(NodeGroup nodes, LeaseRequest request) {
        return ask(nodes, new InlineSerialExecutor(), request).thenApply(result -> {
            List<Vote> votes = result.votes().list();
            if (!result.isAnswered()) {
                throw QuorumFailure.of("inspection of " + request.resources(), nodes.quorum(), votes);
            }
            return Optional.ofNullable(result.holder())
                    .map(member -> new Holder(member, remaining(votes, member), votes));
        });
    }

    static CompletableFuture<AttemptResult> ask(NodeGroup nodes, InlineSerialExecutor serial, LeaseRequest request) {
        Command inspect = nodes.command(Verb.INSPECT, request.resources(), List.of(), request.ttl(), List.of());
        return new Round(nodes, serial, votes -> votes.holder(nodes.quorum()::isReachedInOneListBy) != null)
                .ask(_ -> inspect)
                .thenApply(votes -> new AttemptResult(null, votes, nodes.quorum(), 0, null));
    }

    public static Duration remaining(List<Vote> votes, String member) {
        LongSummaryStatistics millis = votes.stream()
                .filter(vote ->
                        vote.kind() == Vote.Kind.HELD && vote.answer().holder().equals(member))
                .mapToLong(vote -> vote.answer().remainingMillis())
                .summaryStatistics();
        return millis.getMin() < 0 ? LeaseRequest.FOREVER : Duration.ofMillis(millis.getMax());
    }
}
