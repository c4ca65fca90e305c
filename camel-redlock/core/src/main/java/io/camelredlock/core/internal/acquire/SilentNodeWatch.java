// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.internal.round.NodeTrust;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.takeover.GrantTrust;
import io.camelredlock.core.internal.time.ResettableTimer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.core.spi.Vote;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Watches the nodes that did not answer an attempt, while the attempt sits out its takeover wait (S-A7). Without this,
 * one late reply of a node that can rule out an earlier holder would cost the whole wait. Confined to the serial
 * executor of the caller.
 */
final class SilentNodeWatch {

    private final NodeGroup nodes;
    private final NodeTrust trust;
    private final AcquireContext caller;
    private final ShorterTakeoverSearch shorterSearch;
    private final long endNanos;
    private final ResettableTimer next;
    private final BitSet silent = new BitSet();
    private final @Nullable GrantTrust[] granted;
    private @Nullable GrantTrust[] possible;
    private Runnable whenShorter = () -> {};

    SilentNodeWatch(NodeGroup nodes, AcquireContext caller, @Nullable GrantTrust[] granted, long endNanos) {
        this.nodes = nodes;
        this.trust = nodes.trust();
        this.caller = caller;
        this.shorterSearch = new ShorterTakeoverSearch(nodes);
        this.granted = granted;
        this.possible = granted;
        this.endNanos = endNanos;
        this.next = new ResettableTimer(nodes.timers(), caller.serial());
    }

    /** Runs the action once the nodes without a vote offer a shorter wait. */
    void watch(Votes votes, Runnable action) {
        whenShorter = action;
        possible = shorterSearch.withContested(granted, votes);
        for (int node = 0; node < nodes.size(); node++) {
            silent.set(node, possible[node] == null && !votes.answered().get(node));
        }
        askLater();
    }

    void stop() {
        silent.clear();
        next.cancel();
    }

    private void askLater() {
        @Nullable GrantTrust[] atBest = possible.clone();
        silent.stream().forEach(node -> atBest[node] = GrantTrust.CLEAN);
        if (!silent.isEmpty() && shorterSearch.isOfferedBy(atBest, endNanos)) {
            next.set(nodes.timeout().toNanos() / 2, this::ask);
        }
    }

    private void ask() {
        BitSet asked = trust.histories().voting();
        asked.and(silent);
        if (asked.isEmpty()) {
            askLater();
            return;
        }
        LeaseRequest request = caller.request();
        Command inspect = nodes.command(Verb.INSPECT, request.resources(), List.of(), request.ttl(), List.of());
        Round round = new Round(nodes, caller.serial(), Votes::isComplete);
        FailureGuard.whenDone(
                round.ask(node -> asked.get(node) ? inspect : null),
                (votes, failure) -> caller.serial().run(() -> {
                    round.withdrawUnwritten();
                    if (failure == null && !silent.isEmpty()) {
                        judge(votes);
                    }
                }));
    }

    private void judge(Votes votes) {
        possible = shorterSearch.withContested(possible, votes);
        votes.each(Vote.Kind.GRANTED, (vote, node) -> possible[node] = trust.judge(node, vote));
        silent.andNot(votes.answered());
        if (shorterSearch.isOfferedBy(possible, endNanos) && endsAtAFixedTime()) {
            whenShorter.run();
        } else {
            askLater();
        }
    }

    /**
     * Whether the wait ends at the same time whenever an attempt begins. One that counts from the grant would begin
     * anew with each attempt, for ever if the node answers inspections but grants nothing.
     */
    private boolean endsAtAFixedTime() {
        return trust.rule().waitEnd(granted, trust.passedTime()::notBehind).orElseThrow() == endNanos;
    }
}
