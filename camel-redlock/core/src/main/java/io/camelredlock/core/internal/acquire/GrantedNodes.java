// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Command;
import io.camelredlock.core.Incarnation;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.Token;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.lease.LeaseCopies;
import io.camelredlock.core.internal.round.Cluster;
import io.camelredlock.core.internal.round.FencingAgreement;
import io.camelredlock.core.internal.round.FencingRound;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.takeover.GrantTrust;
import io.camelredlock.core.internal.takeover.Incarnations;
import io.camelredlock.core.internal.time.InlineSerialExecutor;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The grants of one round under one token: those that count, those that came later, and the lease they became. Confined to the
 * {@link InlineSerialExecutor} of the round's owner.
 */
public final class GrantedNodes {

    private final Cluster cluster;
    private final LeaseRequest request;
    private final BiPredicate<Integer, Vote> isProof;
    private final Token token;
    private final long start;

    private Votes votes;
    private BitSet counted = new BitSet();
    private @Nullable HeldLease lease;

    /** None yet, of a round that begins now and takes what is free: a late grant proves as much as one that came in time. */
    GrantedNodes(Cluster cluster, LeaseRequest request) {
        this(cluster, request, (node, grant) -> isEvident(cluster, node, grant));
    }

    /** None yet, of a round that begins now; {@code isProof}: whether a node's grant proves that no other lease relies on it. */
    GrantedNodes(Cluster cluster, LeaseRequest request, BiPredicate<Integer, Vote> isProof) {
        this.cluster = cluster;
        this.request = request;
        this.isProof = isProof;
        this.token = cluster.newToken();
        this.start = cluster.nowNotAhead();
        this.votes = Votes.awaited(cluster.size(), new BitSet());
    }

    Token token() {
        return token;
    }

    long start() {
        return start;
    }

    /** Until when a lease that comes of the round may be trusted. */
    long deadline() {
        return cluster.mandates().limit(cluster.validity(request.ttl()).deadline(start), votes, counted);
    }

    /** S-A4: a quorum that took longer than the lease is worth nothing. */
    boolean isTooLate() {
        return deadline() - cluster.now() <= 0;
    }

    Votes votes() {
        return votes;
    }

    /** The round is decided, by the grants of these nodes. */
    void decided(Votes now, BitSet counting) {
        votes = now;
        counted = counting;
    }

    /** All votes of the round are in or overdue. */
    void settled(Votes now) {
        votes = now;
        joinLate();
    }

    /** A vote came after its time. */
    void late(int node, Vote vote) {
        votes = votes.with(node, vote);
        joinLate();
    }

    /** A grant is no longer there, as this vote says. */
    void gone(int node, Vote vote) {
        votes = votes.with(node, vote);
    }

    /** Makes a quorum stand at the same fencing tokens, and says whether that came to be. */
    void raise(InlineSerialExecutor serial, FencingAgreement fence, Consumer<Boolean> whenDone) {
        Command raise = command(Verb.EXTEND, fence.tokens());
        FencingRound.begin(cluster, serial, fence, node -> counted.get(node) ? raise : null, whenDone);
    }

    /** Whether the answer comes from the memory that granted. */
    boolean isStill(int node, Answer answer) {
        return Incarnations.isContinuedBy(memoryOf(node), cluster.memoryShown(answer));
    }

    /** A command about what is granted. */
    Command command(Verb verb, List<Long> numbers) {
        return cluster.command(
                verb, request.resources(), List.of(token), request.ttl().toMillis(), numbers);
    }

    /**
     * Where the lease lives: full on the nodes that count.
     *
     * @param earlier the tokens under which a node may have keys from before
     */
    LeaseCopies copies(@Nullable Round round, IntFunction<List<Token>> earlier) {
        LeaseCopies copies = new LeaseCopies(cluster.size());
        for (int node = 0; node < cluster.size(); node++) {
            for (Token old : earlier.apply(node)) {
                copies.issued(node, old);
            }
            if (round != null && round.wasSent(node)) {
                copies.issued(node, token);
            }
        }
        counted.stream().forEach(node -> copies.full(node, memoryOf(node)));
        return copies;
    }

    /** The lease, held from now on. */
    HeldLease hold(FencingAgreement fence, LeaseCopies copies) {
        cluster.sawFences(fence.tokens());
        HeldLease held = new HeldLease(cluster, request, fence.tokens(), copies, deadline());
        held.begin();
        became(held);
        return held;
    }

    /** S-A3: grants beyond those that decided the round strengthen the lease. */
    void became(HeldLease held) {
        lease = held;
        joinLate();
    }

    private void joinLate() {
        HeldLease held = lease;
        if (held != null) {
            BitSet more = votes.nodes(Vote.Kind.GRANTED);
            more.andNot(counted);
            counted.or(more);
            more.stream().forEach(node -> held.joined(node, token, memoryOf(node), isProof(node)));
        }
    }

    private boolean isProof(int node) {
        Vote grant = votes.of(node);
        return grant != null && isProof.test(node, grant);
    }

    /** Whether the grant would have counted without a takeover wait. */
    private static boolean isEvident(Cluster cluster, int node, Vote grant) {
        return cluster.options().takeover() != Takeover.STRICT
                && cluster.judge(node, grant.answer()).kind() == GrantTrust.Kind.CLEAN;
    }

    private Incarnation memoryOf(int node) {
        Vote vote = votes.of(node);
        return vote == null ? Incarnation.UNKNOWN : cluster.memoryShown(vote.answer());
    }
}
