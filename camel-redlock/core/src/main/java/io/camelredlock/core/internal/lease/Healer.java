// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Restores the keys of a lease on nodes that lost them (S-H). Otherwise nodes that restart one after the other would
 * cost a long lease its quorum. Each such node gets a fresh token, so that an old value that reappears never counts,
 * and its vote counts only after a later round. Confined to the serial executor of the lease.
 */
final class Healer {

    private final NodeGroup nodes;
    private final LeaseState lease;
    private final LeaseKeysOnNodes keysOnNodes;
    private final Runnable confirm;
    private boolean busy;
    private boolean healedBefore;
    private long nextNanos;

    /** {@code confirm} starts the extension round after which the votes of healed nodes count. */
    Healer(NodeGroup nodes, LeaseState lease, Runnable confirm) {
        this.nodes = nodes;
        this.lease = lease;
        this.keysOnNodes = lease.copies();
        this.confirm = confirm;
    }

    /** Heals after a successful extension, at most once per node timeout. Returns whether a heal is running. */
    boolean heal() {
        if (busy
                || keysOnNodes.isWhole()
                || lease.hasEnded()
                || (healedBefore && nextNanos - nodes.timers().now() > 0)) {
            return busy;
        }
        nextNanos = nodes.timers().now() + nodes.timeout().toNanos();
        healedBefore = true;
        HealRound heal = new HealRound();
        new Round(nodes, lease.serial(), heal).start(heal::command);
        busy = true; // set last, because only a round that has started is sure to end
        return true;
    }

    /**
     * Removes our own old keys from the node, which would block the heal: a grant whose answer never arrived, or only
     * some of several resources.
     */
    private void removeLeftovers(int node) {
        if (keysOnNodes.wasIssued(node)) {
            nodes.send(node, nodes.removal(Verb.UNDO, lease.request().resources(), keysOnNodes.tokens(node)));
            keysOnNodes.undone(node); // or a node that is down for long would collect thousands of tokens
        }
    }

    private final class HealRound implements Round.Handler {

        private final Map<Integer, Token> tokens = new HashMap<>();

        /**
         * Returns the command that restores the keys on a node that lacks them, or null. It sends nothing once the
         * lease has ended: a heal behind the release would block the lock.
         */
        private @Nullable Command command(int node) {
            if (keysOnNodes.isPresent(node) || !lease.isValid()) {
                return null;
            }
            Duration ttl = lease.validity().drift().plusNanos(lease.remainingNanos());
            removeLeftovers(node);
            Token token = nodes.newToken();
            tokens.put(node, token);
            keysOnNodes.issued(node, token);
            return nodes.command(Verb.HEAL, lease.request().resources(), List.of(token), ttl, lease.counters());
        }

        @Override
        public boolean isDecided(Votes votes) {
            return false; // nobody waits for a heal, and every answer helps
        }

        @Override
        public void decided(Votes votes) {
            busy = false;
            votes.each(Vote.Kind.GRANTED, this::joined);
            if (keysOnNodes.awaitsConfirmation()) {
                confirm.run();
            }
        }

        @Override
        public void late(int node, Vote vote) {
            if (vote.kind() == Vote.Kind.GRANTED) {
                joined(vote, node);
            }
        }

        private void joined(Vote grant, int node) {
            Token token = tokens.get(node);
            if (token != null && lease.isValid()) {
                keysOnNodes.joined(node, token, nodes.trust().incarnation(grant), false);
            }
        }
    }
}
