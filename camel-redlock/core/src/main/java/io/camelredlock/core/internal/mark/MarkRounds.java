// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.InlineSerialExecutor;
import io.camelredlock.core.internal.config.OptionRules;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.MarkAction;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Reads, writes, forgets and clears marks, each in one round (S-W). A <i>mark</i> records that the work on a key is
 * finished, and holds a number that only rises. To <i>forget</i> is to delete one mark, and to <i>clear</i> is to void
 * all marks of a name. Immutable.
 *
 * @param retention how long the nodes keep a mark
 */
public record MarkRounds(NodeGroup nodes, Duration retention) {

    public MarkRounds {
        OptionRules.atLeast("retention", retention, Duration.ofMillis(1));
        retention = LeaseValidity.finite(retention);
    }

    public CompletableFuture<MarkReading> read(Resource mark) {
        MarkRepair repair = new MarkRepair(
                nodes.size(),
                this::isDecided,
                (node, number) -> nodes.send(node, command(MarkAction.COPY, mark, number)));
        return ask(command(MarkAction.READ, mark, 0), repair).thenApply(votes -> {
            requireQuorum("reading ", mark, votes);
            return new MarkReading(highest(votes), sinceClear(votes));
        });
    }

    /**
     * Whether a node has reported the mark with its grant of the key's lease. It starts a read in the background if a
     * node may have to renew or repair the mark (S-W8).
     */
    @SuppressWarnings("FutureReturnValueIgnored") // if this read fails, the next duplicate repeats it
    public boolean isShownBy(Votes grants, Resource work) {
        int shown = 0;
        int lasting = 0;
        for (Vote vote : grants.list()) {
            if (vote.kind() == Vote.Kind.GRANTED
                    && Answer.MARKED.equals(vote.answer().reason())) {
                shown++;
                lasting += vote.answer().remainingMillis() > retention.toMillis() / 2 ? 1 : 0;
            }
        }
        if (shown > 0 && lasting < nodes.size()) {
            read(new Resource(Resource.Space.MARK, work.name()));
        }
        return shown > 0;
    }

    public CompletableFuture<Void> write(Resource mark, long number) {
        return ask(command(MarkAction.WRITE, mark, number), this::isDecided)
                .thenAccept(votes -> requireQuorum("writing ", mark, votes));
    }

    /**
     * Writes the mark, except on nodes that have just forgotten or cleared it. Completes with whether a quorum has the
     * mark, or has just deleted it.
     */
    public CompletableFuture<Boolean> copy(Resource mark, long number) {
        return ask(command(MarkAction.COPY, mark, number), this::isDecided).thenApply(this::isDecided);
    }

    /** Completes with whether any node had the mark. */
    public CompletableFuture<Boolean> forget(Resource mark) {
        return askAll("forgetting " + mark, command(MarkAction.FORGET, mark, 0))
                .thenApply(votes -> highest(votes).isPresent());
    }

    public CompletableFuture<Votes> clear(Resource all) {
        return askAll("clearing every " + all, command(MarkAction.CLEAR, all, 0));
    }

    private CompletableFuture<Votes> askAll(String what, Command command) {
        return ask(command, _ -> false).thenApply(votes -> {
            if (votes.granted().cardinality() < nodes.size()) {
                throw new QuorumUnreachableException(
                        what + " failed, and has to be repeated once every node confirms it: " + votes.list(),
                        votes.list());
            }
            return votes;
        });
    }

    /**
     * Withdraws what a round without a quorum has left in the queues. Its retries would otherwise pile up there, until
     * no command gets a timely answer, not even an extension or a claim.
     */
    private CompletableFuture<Votes> ask(Command command, Round.Handler handler) {
        Round round = new Round(nodes, new InlineSerialExecutor(), handler);
        CompletableFuture<Votes> decision = round.decision().thenApply(votes -> {
            if (!isDecided(votes)) {
                round.withdrawUnwritten();
            }
            return votes;
        });
        round.start(_ -> command);
        return decision;
    }

    private Command command(MarkAction action, Resource mark, long number) {
        return nodes.command(Verb.MARK, List.of(mark), List.of(), retention, action.with(number));
    }

    private boolean isDecided(Votes votes) {
        return nodes.quorum().isReachedBy(votes.granted());
    }

    private void requireQuorum(String doing, Resource mark, Votes votes) {
        if (!isDecided(votes)) {
            throw QuorumFailure.of(doing + mark, nodes.quorum(), votes.list());
        }
    }

    private static long sinceClear(Votes votes) {
        long least = Long.MAX_VALUE;
        for (Vote vote : votes.list()) {
            if (vote.kind() == Vote.Kind.GRANTED && vote.answer().remainingMillis() >= 0) {
                least = Math.min(least, vote.answer().remainingMillis());
            }
        }
        return least;
    }

    private static OptionalLong highest(Votes votes) {
        return votes.list().stream()
                .filter(vote -> vote.kind() == Vote.Kind.GRANTED)
                .flatMap(vote -> vote.answer().fences().stream())
                .mapToLong(Long::longValue)
                .max();
    }
}
