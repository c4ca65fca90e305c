// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.ForcedRelease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.LogEscaping;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees a resource for an operator, whoever holds it, by removing its grants from every node that answers (S-R6). It
 * first inspects the grants and then removes only those, so that a command that arrives late cannot remove the next
 * holder.
 */
public record ForceReleaseRound(NodeGroup nodes, Resource resource) {

    private static final Logger LOG = LoggerFactory.getLogger(ForceReleaseRound.class);

    public CompletableFuture<ForcedRelease> run() {
        nodes.check(resource);
        return ask(Verb.INSPECT, List.of())
                .thenCompose(inspected -> remove(inspected, _ -> true))
                .thenApply(this::report);
    }

    /** Removes only the grants whose hashes the operator saw, and fails if another one holds the resource. */
    public CompletableFuture<ForcedRelease> run(Predicate<String> wasSeen) {
        nodes.check(resource);
        return ask(Verb.INSPECT, List.of())
                .thenCompose(inspected -> remove(refuseOthers(inspected, wasSeen), wasSeen))
                .thenApply(removed -> report(refuseOthers(removed, wasSeen)));
    }

    private Votes refuseOthers(Votes votes, Predicate<String> wasSeen) {
        BitSet others = new BitSet();
        votes.each(
                Vote.Kind.HELD,
                (vote, node) ->
                        others.set(node, !wasSeen.test(vote.answer().present().grant())));
        if (nodes.quorum().isReachedBy(others)) {
            throw new IllegalStateException(resource + " was not freed, because it is now held under another grant: "
                    + votes.list() + ". Look up its holder again");
        }
        return votes;
    }

    private CompletableFuture<Votes> ask(Verb verb, List<Token> grants) {
        Command command =
                nodes.command(verb, List.of(resource), grants, nodes.options().ttl(), List.of());
        return new Round(nodes, new InlineSerialExecutor(), new AllNodes(verb)).ask(_ -> command);
    }

    private CompletableFuture<Votes> remove(Votes inspected, Predicate<String> isMeant) {
        List<Token> grants = distinct(inspected, Vote.Kind.HELD, Answer.Present::grant)
                .filter(isMeant)
                .map(Token::new)
                .toList();
        // Whether any node holds a grant that the operator wants removed. A node that does not identify its grant
        // counts, because it removes whatever it has.
        boolean isAnyMeant = isMeant.test("") ? !inspected.nodes(Vote.Kind.HELD).isEmpty() : !grants.isEmpty();
        return isAnyMeant && isAnswered(inspected)
                ? ask(Verb.FORCE, grants)
                : CompletableFuture.completedFuture(inspected);
    }

    private ForcedRelease report(Votes votes) {
        List<String> members = distinct(votes, Vote.Kind.GRANTED, Answer.Present::holder)
                .sorted()
                .toList();
        ForcedRelease removed = new ForcedRelease(members, votes.list());
        if (removed.wasHeld()) {
            LOG.warn(
                    "{} released by force at the request of member {}: removed the grant of {}; {}",
                    resource,
                    nodes.options().memberId(),
                    members.isEmpty() ? "an unnamed holder" : LogEscaping.of(String.join(", ", members)),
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
