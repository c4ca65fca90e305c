// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Tells the nodes that the work of a lease is over, after its keys have expired (S-J3). A release finds no key then, so
 * the grant would count as unreleased, and after an outage the next holder would wait 20 s.
 *
 * <p>So each node first gets a RESUME, which restores the keys only if nobody has overtaken the lease, and then a
 * release. Both are repeated until a quorum has answered the RESUME, because a node that has just returned takes
 * releases before it votes. Confined to the serial executor of the lease.
 */
final class LateRelease implements Round.Handler {

    private final NodeGroup nodes;
    private final LeaseState lease;
    private final long sinceNanos;
    private final BitSet answered = new BitSet();

    /** For each node, the last round that has given it a RESUME. */
    private final @Nullable Round[] lastRounds;

    private volatile boolean isDone;

    LateRelease(NodeGroup nodes, LeaseState lease) {
        this.nodes = nodes;
        this.lease = lease;
        this.sinceNanos = nodes.timers().nowNotAhead();
        this.lastRounds = new Round[nodes.size()];
    }

    LeaseRequest request() {
        return lease.request();
    }

    /** Any thread may ask. */
    boolean isOver(Duration longest) {
        return isDone || nodes.timers().nowNotAhead() - sinceNanos > longest.toNanos();
    }

    /** Any thread may call this. */
    void send() {
        lease.serial().run(() -> {
            BitSet due = lease.copies().full();
            due.andNot(answered);
            Round resume = new Round(nodes, lease.serial(), this);
            resume.startNow(nodes.timeout(), node -> due.get(node) ? resumption(node, resume) : null);
            new Round(nodes, lease.serial(), new FinalRelease())
                    .startNow(nodes.timeout(), node -> resume.wasSent(node) ? release(node) : null);
        });
    }

    /** A command that waits behind a backlog gets no successor. The keys need last only until the release. */
    private @Nullable Command resumption(int node, Round round) {
        Round last = lastRounds[node];
        if (last != null && last.isQueued(node)) {
            return null;
        }
        lastRounds[node] = round;
        Duration ttl = nodes.timeout().multipliedBy(2);
        return nodes.command(Verb.RESUME, request().resources(), lease.copies().current(node), ttl, lease.counters());
    }

    /** It names only the token of the RESUME, so it ends the term only where that has succeeded. */
    private Command release(int node) {
        return nodes.removal(Verb.RELEASE, request().resources(), lease.copies().current(node));
    }

    @Override
    public Vote judged(int node, Vote vote) {
        if (vote.kind() == Vote.Kind.GRANTED || vote.kind() == Vote.Kind.LOST) {
            answered.set(node);
        }
        return vote;
    }

    @Override
    public boolean isDecided(Votes votes) {
        return false;
    }

    @Override
    public void settled(Votes votes) {
        // The next holder needs only a quorum. A node that is down for good must not keep every release for an hour.
        isDone = answered.equals(lease.copies().full()) || nodes.quorum().isReachedBy(answered);
    }

    private static final class FinalRelease implements Round.Handler {

        @Override
        public boolean isDecided(Votes votes) {
            return true;
        }

        @Override
        public boolean endsTerm(int node) {
            return true;
        }
    }
}
