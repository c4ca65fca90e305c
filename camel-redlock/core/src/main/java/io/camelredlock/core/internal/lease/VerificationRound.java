// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.Command;
import io.camelredlock.core.Verb;
import io.camelredlock.core.Verification;
import io.camelredlock.core.Vote;
import io.camelredlock.core.internal.round.Cluster;
import io.camelredlock.core.internal.round.Round;
import io.camelredlock.core.internal.round.Votes;
import io.camelredlock.core.internal.time.InlineSerialExecutor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks the nodes of a lease whether they still keep it, and changes nothing there. Counted as an extension is (S-E2), so that a
 * quorum that says no ends the lease: nodes that are not full any more become so only by a successful extension, and none can
 * succeed without them. Confined to the {@link InlineSerialExecutor} of its lease.
 */
public final class VerificationRound implements Round.Course {

    private final Cluster cluster;
    private final HeldLease lease;
    private final LeaseCopies copies;
    private final ExtensionVerdict counting;
    private final CompletableFuture<Verification> result;

    private VerificationRound(
            Cluster cluster, HeldLease lease, LeaseCopies copies, CompletableFuture<Verification> result) {
        this.cluster = cluster;
        this.lease = lease;
        this.copies = copies;
        this.counting = new ExtensionVerdict(copies.full(), cluster.quorum());
        this.result = result;
    }

    /** Asks; what comes of it never fails. */
    static CompletableFuture<Verification> begin(Cluster cluster, HeldLease lease, LeaseCopies copies) {
        CompletableFuture<Verification> result = new CompletableFuture<>();
        lease.serial().run(() -> {
            try {
                new VerificationRound(cluster, lease, copies, result).begin();
            } catch (RuntimeException | Error failure) {
                result.complete(new Verification(Verification.Verdict.UNKNOWN, List.of()));
                throw failure;
            }
        });
        return result;
    }

    private void begin() {
        lease.noticeExpiry();
        if (lease.ended() == null) {
            Round.begin(cluster, lease.serial(), cluster.options().nodeTimeout(), this::command, this);
        } else {
            result.complete(new Verification(Verification.Verdict.LOST, List.of()));
        }
    }

    private @Nullable Command command(int node) {
        return copies.isPresent(node)
                ? cluster.command(
                        Verb.VERIFY,
                        lease.request().resources(),
                        List.of(copies.token(node)),
                        lease.request().ttl().toMillis(),
                        List.of())
                : null;
    }

    @Override
    public Vote judged(int node, Vote vote) {
        return copies.judged(node, vote, cluster.memoryShown(vote.answer()));
    }

    @Override
    public boolean isDecided(Votes now) {
        return counting.verdict(now) != ExtensionVerdict.Verdict.OPEN;
    }

    @Override
    public void decided(Votes now) {
        Verification.Verdict told = Verification.Verdict.UNKNOWN; // which it remains if the clock cannot be read
        try {
            told = conclude(now);
        } finally {
            result.complete(new Verification(told, now.list()));
        }
    }

    private Verification.Verdict conclude(Votes now) {
        ExtensionVerdict.Verdict verdict = counting.verdict(now);
        lease.noticeExpiry();
        if (verdict == ExtensionVerdict.Verdict.LOST) {
            lease.end(Losses.refused(now));
        }
        if (lease.ended() != null) {
            return Verification.Verdict.LOST;
        }
        return verdict == ExtensionVerdict.Verdict.EXTENDED
                        && cluster.mandates().areLive(now, counting.agreed(now))
                ? Verification.Verdict.HELD
                : Verification.Verdict.UNKNOWN;
    }
}
