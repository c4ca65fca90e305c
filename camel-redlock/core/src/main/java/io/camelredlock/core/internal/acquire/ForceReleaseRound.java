// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Command;
import io.camelredlock.core.ForcedRelease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Token;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the grants of one resource from every node that answers (S-R6). It first inspects the grants and then removes only
 * those, so that a command that arrives late cannot remove the next holder.
 */
public record ForceReleaseRound(NodeGroup nodes, Resource resource) {

    private static final Logger LOG = LoggerFactory.getLogger(ForceReleaseRound.class);

    public CompletableFuture<ForcedRelease> run() {
        nodes.check(resource);
        return ask(Verb.INSPECT, List.of()).thenCompose(this::remove).thenApply(this::report);
    }

    private CompletableFuture<Votes> ask(Verb verb, List<Token> grants) {
        Command command =
                nodes.command(verb, List.of(resource), grants, nodes.options().ttl(), List.of());
        return new Round(nodes, new InlineSerialExecutor(), new AllNodes(verb)).ask(node -> command);
    }

    private CompletableFuture<Votes> remove(Votes inspected) {
        if (inspected.nodes(Vote.Kind.HELD).isEmpty() || !isAnswered(inspected)) {
            return CompletableFuture.completedFuture(inspected);
        }
        return ask(
                Verb.FORCE,
                distinct(inspected, Vote.Kind.HELD, Answer.Present::grant)
                        .map(Token::new)
                        .toList());
    }

    private ForcedRelease report(Votes votes) {
        List<String> members = distinct(votes, Vote.Kind.GRANTED, Answer.Present::holder)
                .sorted()
                .toList();
        ForcedRelease removed = new ForcedRelease(members, votes.list());
        if (removed.wasHeld()) {
            LOG.warn(
                    "{} released by force on {}: removed the grant of {}; {}",
                    resource,
                    nodes.options().memberId(),
                    members.isEmpty() ? "an unnamed holder" : String.join(", ", members),
                    removed.votes());
        }
        if (!isAnswered(votes)) {
            throw QuorumFailure.of("forced release of " + resource, nodes.quorum(), votes.list());
        }
        return removed;
    }

    private static Stream<String> distinct(Votes votes, Vote.Kind kind, Function<Answer.Present, String> field) {
        return votes.list().stream()
                .filter(vote -> vote.kind() == kind)
                .map(vote -> field.apply(vote.answer().present()))
                .filter(value -> !value.isEmpty())
                .distinct();
    }

    private boolean isAnswered(Votes votes) {
        return nodes.quorum().isReachedBy(votes.nodes(Vote.Kind.GRANTED, Vote.Kind.HELD, Vote.Kind.LOST));
    }

    private record AllNodes(Verb verb) implements Round.Handler {
        @Override
        public boolean isDecided(Votes votes) {
            return false;
        }

        /** A node on which the resource is free has removed nothing. */
        @Override
        public Vote judged(int node, Vote vote) {
            boolean isFree = verb == Verb.INSPECT && vote.kind() == Vote.Kind.GRANTED;
            return isFree ? Votes.vote(vote.node(), Answer.lost(Answer.ABSENT)) : vote;
        }
    }
}
