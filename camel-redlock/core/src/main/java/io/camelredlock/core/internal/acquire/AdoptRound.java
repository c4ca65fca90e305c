// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.lease.HandoverTicket;
import io.camelredlock.core.internal.lease.HeldLease;
import io.camelredlock.core.internal.lease.LeaseRegistry;
import io.camelredlock.core.internal.lease.LossReasons;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Node;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adopts a lease that another process handed over (S-O) by swapping the giver's tokens for a new one. It needs a quorum
 * of the nodes that counted for the giver. They have kept the keys throughout, so nobody held the lock in between.
 * Confined to the serial executor of the caller.
 */
final class AdoptRound implements Round.Handler {

    private static final int RETRIES = 4;

    private final NodeGroup nodes;
    private final NodeTrust trust;
    private final HandoverTicket handover;
    private final LeaseRequest request;
    private final GrantedNodes grants;
    private final BitSet countedForGiver = new BitSet();

    AdoptRound(NodeGroup nodes, LeaseRegistry leases, HandoverTicket handover, AcquireContext caller) {
        this.nodes = nodes;
        this.trust = nodes.trust();
        this.handover = handover;
        this.request = caller.request();
        this.grants = new GrantedNodes(nodes, leases, caller);
        for (int node = 0; node < nodes.size(); node++) {
            countedForGiver.set(node, giversPartOn(node).isFull());
            grants.inherit(node, giversPartOn(node).tokens());
        }
    }

    /** Rejects a hand-over from an engine that has no node list in common with ours. */
    static void check(NodeGroup nodes, HandoverTicket handover) {
        boolean isOurs = nodes.quorum().lists().stream()
                .map(list -> list.stream().mapToObj(nodes::name).collect(Collectors.toSet()))
                .anyMatch(handover::isOfNodes);
        if (!isOurs) {
            List<String> ours = nodes.all().stream().map(Node::name).toList();
            List<String> theirs =
                    handover.nodes().stream().map(HandoverTicket.Share::node).toList();
            throw new IllegalArgumentException(
                    "the lease was handed over by an engine on the nodes " + theirs + ", not " + ours);
        }
    }

    /**
     * Returns the lease or fails with the reason. Returns empty after a possible tie, unless there were too many {@code
     * ties}.
     */
    CompletableFuture<Optional<HeldLease>> run(int ties, boolean mayRetry) {
        List<Long> proposals = trust.proposeFences(request);
        IntFunction<@Nullable Command> adopt =
                node -> giversPartOn(node).tokens().isEmpty()
                        ? null
                        : swap(giversPartOn(node).tokens(), grants.token(), proposals);
        return grants.undoUnlessHeld(grants.ask(adopt, this, (node, _) -> countedForGiver.get(node))
                .thenCompose(votes -> {
                    grants.relyOn(counted(votes));
                    return grants.agreeOnFences();
                })
                .thenApply(fences -> fences.flatMap(grants::hold).or(() -> backOff(ties, mayRetry, proposals))));
    }

    /**
     * Undoes an adoption that has tied with a rival. If all adopters deleted their keys, the lease would be gone. So
     * each swaps the giver's token back in. That is safe because this adopter never held the lease, and the keys are
     * never free.
     */
    private Optional<HeldLease> backOff(int ties, boolean mayRetry, List<Long> proposals) {
        // A majority of refusals may come from several rivals. Usually one has won, so that is worth only one retry.
        boolean mayWin = !isGone() || (ties == 0 && grants.votes().granted().intersects(countedForGiver));
        if (!mayRetry || ties == RETRIES || !mayWin || grants.isQuorum() || !isContested(grants.votes())) {
            throw failure(ties > 0);
        }
        grants.mayHaveGranted().stream().forEach(node -> {
            List<Token> given = giversPartOn(node).tokens();
            nodes.send(node, swap(List.of(grants.token()), given.getLast(), proposals));
        });
        return Optional.empty();
    }

    private Command swap(List<Token> from, Token to, List<Long> proposals) {
        List<Token> tokens = Stream.concat(Stream.of(to), from.stream()).toList();
        return nodes.command(Verb.ADOPT, request.resources(), tokens, request.ttl(), proposals);
    }

    private HandoverTicket.Share giversPartOn(int node) {
        return handover.share(nodes.name(node));
    }

    @Override
    public Vote judged(int node, Vote vote) {
        return Votes.ifKept(vote, giversPartOn(node).isKeptIn(trust.incarnation(vote)));
    }

    /**
     * Whether the round can end. If there are rivals it waits for every vote, because a single grant means that the
     * nodes may be split between them.
     */
    @Override
    public boolean isDecided(Votes votes) {
        BitSet outstanding = votes.outstanding();
        outstanding.and(countedForGiver);
        return nodes.quorum().isReachedBy(counted(votes))
                || (!isContested(votes) && !nodes.quorum().isReachedBy(counted(votes), outstanding));
    }

    /** Whether a rival has some of the keys, and a quorum may still have them under any token. */
    private boolean isContested(Votes votes) {
        BitSet taken = votes.lostAs(Answer.OTHER);
        BitSet missing = votes.nodes(Vote.Kind.LOST);
        missing.andNot(taken);
        return taken.intersects(countedForGiver) && nodes.quorum().isReachedWithout(missing, countedForGiver);
    }

    private BitSet counted(Votes votes) {
        BitSet granted = trust.withRightClocks(votes.granted());
        granted.and(countedForGiver);
        return granted;
    }

    private RedlockException failure(boolean hadRival) {
        List<String> resources =
                request.resources().stream().map(Resource::name).toList();
        return isGone()
                ? new LeaseLostException(resources, loss(hadRival))
                : QuorumFailure.of(
                        "adoption of " + request.resources(),
                        nodes.quorum(),
                        grants.votes().list());
    }

    private Loss loss(boolean hadRival) {
        if (isRefusedAs(Answer.FORCED)) {
            return LossReasons.recurring(Loss.Reason.FORCE_RELEASED, "before it was adopted");
        }
        return hadRival || isRefusedAs(Answer.OTHER)
                ? LossReasons.recurring(Loss.Reason.TAKEN_OVER, "somebody has adopted it already, or acquired it since")
                : LossReasons.recurring(
                        Loss.Reason.EXPIRED,
                        "it was not adopted within the time it was handed over for,"
                                + " or Redis has lost it in a fail-over or restart");
    }

    private boolean isGone() {
        return !nodes.quorum().isReachedWithout(grants.votes().nodes(Vote.Kind.LOST), countedForGiver);
    }

    private boolean isRefusedAs(String reason) {
        return grants.votes().lostAs(reason).intersects(countedForGiver);
    }
}
