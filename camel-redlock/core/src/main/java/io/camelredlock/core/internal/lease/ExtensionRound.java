// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Command;
import io.camelredlock.core.Loss;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.round.Cluster;
import io.camelredlock.core.internal.round.QuorumFailure;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.takeover.Quorum;
import io.camelredlock.core.internal.time.InlineSerialExecutor;
import io.camelredlock.core.internal.time.Validity;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One extension round of one lease (S-E1, S-E2): asks every node that has the keys, counts those that were full when it
 * began, and moves the deadline from the start of this very round. Confined to the {@link InlineSerialExecutor} of its lease.
 */
public final class ExtensionRound implements Round.Course {

    /** What it came to, with the votes behind it. */
    public record Result(ExtensionVerdict.Verdict verdict, Votes votes, BitSet agreed, Quorum quorum) {

        Loss loss() {
            return Losses.refused(votes);
        }

        QuorumUnreachableException unreachable(List<String> resources) {
            return QuorumFailure.of("extension of " + resources, quorum, votes.list(), early());
        }

        /** Which nodes agreed in vain: otherwise it looks as if there had been a quorum. */
        private String early() {
            BitSet early = votes.granted();
            early.andNot(agreed);
            String names = early.stream()
                    .mapToObj(votes::of)
                    .filter(Objects::nonNull)
                    .map(Vote::node)
                    .collect(Collectors.joining(" and "));
            return names.isEmpty()
                    ? ""
                    : "; " + names + " got the keys again just now and will count from the next extension on";
        }
    }

    private final Cluster cluster;
    private final HeldLease lease;
    private final LeaseCopies copies;
    private final Verb verb;
    private final List<Long> numbers;
    private final Validity validity;
    private final long start;
    private final long joinsBefore;
    private final ExtensionVerdict extension;

    private Consumer<Result> whenDecided = result -> {};
    private Runnable whenRepairable = () -> {};
    private ExtensionVerdict.Verdict verdict = ExtensionVerdict.Verdict.OPEN;

    ExtensionRound(Cluster cluster, HeldLease lease, LeaseCopies copies, Verb verb, Duration ttl) {
        this.cluster = cluster;
        this.lease = lease;
        this.copies = copies;
        this.verb = verb;
        this.numbers = verb == Verb.MINT ? cluster.proposals(lease.resources().size()) : lease.fences();
        this.validity = cluster.validity(Duration.ofMillis(ttl.toMillis()));
        this.start = cluster.nowNotAhead();
        this.joinsBefore = copies.joins();
        this.extension = new ExtensionVerdict(copies.full(), cluster.quorum());
    }

    /**
     * Asks.
     *
     * @param decided is told the verdict once
     * @param repairable is called when all votes of a successful round are in or overdue
     */
    void begin(Consumer<Result> decided, Runnable repairable) {
        whenDecided = decided;
        whenRepairable = repairable;
        lease.ask(validity.ttl());
        // a shorter ttl takes effect before its first byte is sent: some node may obey though its answer is lost
        lease.moveDeadline(Validity.earlier(lease.deadline(), validity.deadline(start)));
        Round.begin(cluster, lease.serial(), timeout(), this::command, this);
    }

    private Duration timeout() {
        Duration tenth = Duration.ofMillis(lease.request().ttl().toMillis() / 10);
        Duration vote = cluster.options().nodeTimeout();
        return tenth.compareTo(vote) > 0 ? tenth : vote;
    }

    /** Nothing once the lease has ended: whoever adopted it, or has it next, must not find the keys prolonged. */
    private @Nullable Command command(int node) {
        if (!copies.isPresent(node) || lease.ended() != null) {
            return null;
        }
        return cluster.command(
                verb,
                lease.request().resources(),
                List.of(copies.token(node)),
                validity.ttl().toMillis(),
                numbers);
    }

    @Override
    public Vote judged(int node, Vote vote) {
        return copies.judged(node, vote, cluster.memoryShown(vote.answer()));
    }

    @Override
    public boolean isDecided(Votes now) {
        return extension.verdict(now) != ExtensionVerdict.Verdict.OPEN;
    }

    @Override
    public void decided(Votes now) {
        BitSet agreed = extension.agreed(now);
        ExtensionVerdict.Verdict told =
                ExtensionVerdict.Verdict.UNKNOWN; // which it remains if the clock cannot be read
        try {
            told = conclude(now);
        } finally {
            whenDecided.accept(new Result(told, now, agreed, cluster.quorum()));
        }
    }

    private ExtensionVerdict.Verdict conclude(Votes now) {
        lease.noticeExpiry(); // a success that comes after the old deadline is none (S-L2)
        if (lease.ended() != null) {
            return ExtensionVerdict.Verdict.LOST;
        }
        verdict = extension.verdict(now);
        if (verdict == ExtensionVerdict.Verdict.EXTENDED) {
            long extended = Validity.later(lease.deadline(), validity.deadline(start));
            lease.moveDeadline(
                    Validity.later(lease.deadline(), cluster.mandates().limit(extended, now, extension.agreed(now))));
            promote(now);
        }
        return verdict;
    }

    private void promote(Votes now) {
        now.each(Vote.Kind.GRANTED, node -> copies.agreed(node, joinsBefore));
    }

    @Override
    public void settled(Votes now) {
        if (verdict != ExtensionVerdict.Verdict.EXTENDED || lease.ended() != null) {
            return;
        }
        now.each(Vote.Kind.LOST, copies::missing);
        promote(now);
        whenRepairable.run();
    }
}
