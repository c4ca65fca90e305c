// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Command;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.round.FencingAgreement;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.takeover.GrantTrust;
import io.camelredlock.core.internal.time.Timers;
import io.camelredlock.core.internal.time.Validity;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Asks nodes again whose grants were too slow to check their clocks (S-T4), so that one slow reply costs no takeover wait. While
 * the node keeps the grant, a later reply proves as much as the first. Confined to the serial executor of the caller.
 */
record ClockRecheck(NodeGroup nodes, NodeTrust trust, Timers timers, Caller caller, GrantedNodes grants)
        implements Round.Course {

    private static final int MIN_ROUNDS = 3;
    private static final int MAX_ROUNDS = 12;

    /** Returns what each grant proves after the rechecks. It sends nothing unless that may avoid a wait. */
    CompletableFuture<@Nullable GrantTrust[]> run(@Nullable GrantTrust[] granted) {
        if (!trust.rule().needsClockRecheck(granted)) {
            return CompletableFuture.completedFuture(granted);
        }
        // Any attempt may take one node timeout, and one fast recheck even if silent nodes have used that up.
        long oneVote = grants.start() + nodes.timeout().toNanos();
        long oneCheck = timers.nowNotAhead() + trust.slowestLook().toNanos();
        return recheck(granted, 0, Validity.later(caller.giveUpNanos(), Validity.later(oneVote, oneCheck)));
    }

    private CompletableFuture<@Nullable GrantTrust[]> recheck(
            @Nullable GrantTrust[] granted, int rounds, long untilNanos) {
        long left = Math.min(untilNanos - timers.nowNotAhead(), nodes.timeout().toNanos());
        if (isEnough(rounds) || left < 0 || !trust.rule().needsClockRecheck(granted)) {
            return CompletableFuture.completedFuture(granted);
        }
        BitSet countable = new BitSet();
        IntStream.range(0, granted.length).filter(node -> granted[node] != null).forEach(countable::set);
        Command extend = grants.command(
                Verb.EXTEND, FencingAgreement.of(grants.votes(), countable).tokens());
        return new Round(nodes, caller.serial(), this)
                .ask(Duration.ofNanos(left), node -> isBlurred(granted[node]) ? extend : null)
                .thenCompose(votes -> {
                    votes.each(Vote.Kind.GRANTED, (vote, node) -> granted[node] = trust.judge(node, vote));
                    votes.each(Vote.Kind.LOST, (vote, node) -> {
                        granted[node] = null;
                        grants.replace(node, vote);
                    });
                    return recheck(granted, rounds + 1, untilNanos);
                });
    }

    /** A burst of load slows several replies in a row, but the rechecks must not use up the validity. */
    private boolean isEnough(int rounds) {
        return rounds == MAX_ROUNDS
                || (rounds >= MIN_ROUNDS
                        && timers.nowNotAhead() - grants.start()
                                > caller.request().ttl().toNanos() / 3);
    }

    private static boolean isBlurred(@Nullable GrantTrust grant) {
        return grant != null && grant.kind() == GrantTrust.Kind.BLURRED;
    }

    @Override
    public boolean isDecided(Votes votes) {
        return false;
    }

    @Override
    public Vote judged(int node, Vote vote) {
        return Votes.ifKept(vote, grants.isSameData(node, vote));
    }
}
