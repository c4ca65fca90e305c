// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.admin;

import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.internal.acquire.InspectRound;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the nodes who holds a resource, for an operator. It waits for every node, so that the id of the grant covers
 * each of its keys. Stateless.
 */
public final class HolderLookup {

    private HolderLookup() {}

    public static CompletableFuture<Optional<HeldLock>> run(NodeGroup nodes, Resource resource) {
        Command inspect = nodes.command(
                Verb.INSPECT, List.of(resource), List.of(), nodes.options().ttl(), List.of());
        return new Round(nodes, new InlineSerialExecutor(), _ -> false)
                .ask(_ -> inspect)
                .thenApply(votes -> {
                    if (!nodes.quorum().isReachedBy(votes.answered())) {
                        throw QuorumFailure.of("inspection of " + resource, nodes.quorum(), votes.list());
                    }
                    return Optional.ofNullable(votes.holder(nodes.quorum()::isReachedInOneListBy))
                            .map(member -> describe(
                                    resource, member, votes, nodes.options().fencing()));
                });
    }

    private static HeldLock describe(Resource resource, String member, Votes votes, boolean isFencing) {
        List<Answer> naming = votes.list().stream()
                .filter(vote -> vote.kind() == Vote.Kind.HELD)
                .map(Vote::answer)
                .filter(answer -> answer.holder().equals(member))
                .toList();
        return new HeldLock(
                resource,
                member,
                GrantIds.ofHashes(naming.stream().map(answer -> answer.present().grant())),
                isFencing && !member.isEmpty() ? fencingToken(naming) : OptionalLong.empty(),
                InspectRound.remaining(votes.list(), member),
                naming.stream().anyMatch(Answer::isClaim));
    }

    /**
     * Returns the holder's fencing token: the counter on which a quorum agrees (S-F2). The other nodes may have any
     * counter.
     */
    private static OptionalLong fencingToken(List<Answer> naming) {
        List<Long> counters = naming.stream()
                .flatMap(answer -> answer.fences().stream())
                .filter(counter -> counter > 0)
                .toList();
        return counters.stream()
                .max(Comparator.comparingInt(counter -> Collections.frequency(counters, counter)))
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty);
    }
}
