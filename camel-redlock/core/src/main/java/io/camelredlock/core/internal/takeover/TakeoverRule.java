// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.internal.time.Validity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which grants of an attempt count, and how long it must wait before it begins (S-A2, S-T5). Pure.
 *
 * <p>Grants are given by node: what each is worth, null where there is none.
 *
 * @param takeover the evidence that is asked for
 * @param quorum which grants are enough
 * @param waitNanos the longest time somebody may still hold
 */
public record TakeoverRule(Takeover takeover, Quorum quorum, long waitNanos) {

    /** Whether so many grants are in that no other could spare the wait, or none is needed. */
    public boolean isDecided(@Nullable GrantTrust[] grants, BitSet outstanding) {
        BitSet evident = evident(grants);
        if (quorum.isReachedBy(evident, outstanding)) {
            return quorum.isReachedBy(evident);
        }
        BitSet sole = withoutPredecessor(grants);
        return quorum.isReachedBy(quorum.isReachedBy(sole, outstanding) ? sole : all(grants));
    }

    /**
     * The grants that count: the clean ones if they are a quorum. Otherwise all, except those with a predecessor that the quorum
     * does not need: the wait has to outlast the predecessor of every counted grant (S-D3).
     */
    public BitSet counted(@Nullable GrantTrust[] grants) {
        BitSet evident = evident(grants);
        if (quorum.isReachedBy(evident)) {
            return evident;
        }
        BitSet counted = withoutPredecessor(grants);
        for (long end : predecessorEnds(grants, all(grants))) {
            if (!quorum.isReachedBy(counted)) {
                counted.or(matching(grants, grant -> grant.predecessorEndNanos().equals(OptionalLong.of(end))));
            }
        }
        return counted;
    }

    /** When the predecessors of these nodes stop supporting leases, earliest first. */
    private static List<Long> predecessorEnds(@Nullable GrantTrust[] grants, BitSet nodes) {
        List<Long> ends = new ArrayList<>();
        for (int node = 0; node < grants.length; node++) {
            GrantTrust grant = grants[node];
            if (grant != null && nodes.get(node)) {
                grant.predecessorEndNanos().ifPresent(ends::add);
            }
        }
        ends.sort((one, other) -> Long.signum(one - other));
        return ends;
    }

    /** Whether the wait could be shorter if grants that came too slowly to tell were looked at again. */
    public boolean wantsSecondLook(@Nullable GrantTrust[] grants) {
        if (takeover != Takeover.GUARDED || quorum.isReachedBy(evident(grants))) {
            return false;
        }
        BitSet blurred = matching(grants, grant -> grant.kind() == GrantTrust.Kind.BLURRED);
        BitSet hopeful = matching(grants, grant -> grant.kind() != GrantTrust.Kind.UNCLEAN);
        return !blurred.isEmpty() && quorum.isReachedBy(hopeful);
    }

    /**
     * When the wait ends that the counted grants ask for; empty: no wait. {@code now} tells the time, which is not before the last
     * of them had come, and is not asked for it if there is no wait: that clock is slow to read.
     */
    public OptionalLong waitEnd(@Nullable GrantTrust[] grants, LongSupplier now) {
        if (quorum.isReachedBy(evident(grants))) {
            return OptionalLong.empty();
        }
        long lastGrantNanos = now.getAsLong();
        long end = lastGrantNanos + waitNanos;
        BitSet counted = counted(grants);
        if (takeover == Takeover.GUARDED) {
            end = Validity.earlier(end, outgrown(grants, counted, lastGrantNanos, end));
        }
        for (long predecessorEnd : predecessorEnds(grants, counted)) {
            end = Validity.later(end, predecessorEnd);
        }
        return OptionalLong.of(end);
    }

    /** When a quorum of the grants has become evident by mere age; {@code never} if that will not be. */
    private long outgrown(@Nullable GrantTrust[] grants, BitSet counted, long nowNanos, long never) {
        long[] fromNowByNode = new long[grants.length];
        for (int node = 0; node < grants.length; node++) {
            GrantTrust grant = grants[node];
            fromNowByNode[node] = grant != null && counted.get(node) ? evidentFromNow(grant, nowNanos) : Quorum.NEVER;
        }
        long fromNow = quorum.earliest(fromNowByNode);
        return fromNow == Quorum.NEVER ? never : nowNanos + Math.max(0, fromNow);
    }

    private static long evidentFromNow(GrantTrust grant, long nowNanos) {
        return switch (grant.kind()) {
            case CLEAN -> 0;
            case YOUNG -> grant.outgrownNanos() - nowNanos;
            case BLURRED, UNCLEAN -> Quorum.NEVER;
        };
    }

    private BitSet evident(@Nullable GrantTrust[] grants) {
        return switch (takeover) {
            case CLASSIC -> all(grants);
            case STRICT -> new BitSet();
            case GUARDED -> matching(grants, grant -> grant.kind() == GrantTrust.Kind.CLEAN);
        };
    }

    private static BitSet withoutPredecessor(@Nullable GrantTrust[] grants) {
        return matching(grants, grant -> grant.predecessorEndNanos().isEmpty());
    }

    private static BitSet all(@Nullable GrantTrust[] grants) {
        return matching(grants, grant -> true);
    }

    private static BitSet matching(@Nullable GrantTrust[] grants, Predicate<GrantTrust> wanted) {
        BitSet nodes = new BitSet();
        for (int node = 0; node < grants.length; node++) {
            GrantTrust grant = grants[node];
            if (grant != null && wanted.test(grant)) {
                nodes.set(node);
            }
        }
        return nodes;
    }
}
