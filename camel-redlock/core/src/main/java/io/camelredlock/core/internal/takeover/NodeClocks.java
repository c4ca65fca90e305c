// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.time.SteadyClock;
import io.camelredlock.core.spi.ClockSample;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Estimates the nodes' time and finds the nodes whose clocks are too wrong to issue, or <i>mint</i>, fencing tokens
 * (S-F1). Thread-safe.
 *
 * <p>The cluster's time is the earliest time that a quorum of clocks has not passed. A node that is further ahead would
 * mint tokens that the others reach only later. The remaining nodes always form a quorum, and every quorum contains a
 * node that is not behind, so tokens grow even if all counters are lost. A node that is behind is harmless until it
 * refuses the others' tokens.
 *
 * <p>Our wall clock may be wrong too, so it serves only until a quorum has answered. After that an unknown clock counts
 * as the earliest: a right clock may briefly seem ahead, but a clock that is ahead never seems right.
 */
public final class NodeClocks {

    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final long MILLI = 1_000_000;
    /** Nodes report whole milliseconds, so smaller changes are noise. */
    private static final long NOISE_MILLIS = 2;

    /** A node refuses counters that are further ahead of its clock. */
    private static final long LONGEST_LEAD_MILLIS = 86_400_000;

    /** The result of comparing the clocks; {@code isSure} once a quorum of them is known. */
    private record View(long timeMillis, boolean isSure, BitSet wrong) {}

    private final Quorum quorum;
    private final long slackMillis;
    private final SteadyClock time;
    private final AtomicLongArray aheadMillis; // of our monotonic clock

    private volatile View view;

    /** A clock may be off by {@code slackMillis}. Samples that take more than half of that are ignored. */
    public NodeClocks(Quorum quorum, long slackMillis, SteadyClock time) {
        this.quorum = quorum;
        this.slackMillis = slackMillis;
        this.time = time;
        this.aheadMillis = new AtomicLongArray(quorum.nodes());
        for (int node = 0; node < aheadMillis.length(); node++) {
            aheadMillis.set(node, UNKNOWN);
        }
        this.view = new View(ownMillis(), false, new BitSet());
    }

    /** Records a sample and returns whether the estimate changed. */
    public boolean observe(int node, ClockSample sample) {
        if (!ClockOffsets.isWithin(sample, slackMillis * MILLI / 2)) {
            return false;
        }
        long midNanos = sample.sentNanos() + sample.tookNanos() / 2;
        long ahead = sample.nodeMillis() - Math.floorDiv(midNanos, MILLI);
        long before = aheadMillis.get(node);
        boolean isNew = before == UNKNOWN || Math.abs(ahead - before) >= NOISE_MILLIS;
        if (!isNew || isOutdated(sample)) {
            return false;
        }
        aheadMillis.set(node, ahead);
        compare();
        return true;
    }

    /**
     * Whether the sample has arrived too long ago. One from before a suspension of this machine would give a wrong
     * offset.
     */
    private boolean isOutdated(ClockSample sample) {
        return time.notBehind() - sample.receivedNanos() > slackMillis * MILLI / 2;
    }

    private synchronized void compare() {
        BitSet known = new BitSet();
        for (int node = 0; node < aheadMillis.length(); node++) {
            known.set(node, aheadMillis.get(node) != UNKNOWN);
        }
        boolean isSure = quorum.isReachedBy(known);
        long unseen = isSure ? Long.MIN_VALUE : ownMillis();
        long[] clocks = new long[aheadMillis.length()];
        for (int node = 0; node < clocks.length; node++) {
            clocks[node] = known.get(node) ? aheadMillis.get(node) : unseen;
        }
        long earliest = quorum.earliest(clocks);
        BitSet wrong = new BitSet();
        for (int node = 0; isSure && node < clocks.length; node++) {
            wrong.set(node, known.get(node) && isWrong(clocks[node] - earliest, isWrong(node)));
        }
        view = new View(earliest, isSure, wrong);
    }

    /**
     * Whether a clock is too far off. A wrong one must come back further, so that a clock near the limit does not flap.
     */
    private boolean isWrong(long offMillis, boolean wasWrong) {
        long slack = wasWrong ? slackMillis / 2 : slackMillis;
        return offMillis > slack || offMillis < slack - LONGEST_LEAD_MILLIS;
    }

    private long ownMillis() {
        return time.ticker().wallMillis() - Math.floorDiv(time.notAhead(), MILLI);
    }

    /** Milliseconds since the epoch at that time of our monotonic clock. */
    public long millis(long nowNanos) {
        return view.timeMillis() + Math.floorDiv(nowNanos, MILLI);
    }

    /** Whether the node must mint no fencing tokens. */
    public boolean isWrong(int node) {
        return view.wrong().get(node);
    }

    /** These nodes without those whose clocks are wrong. */
    public BitSet right(BitSet nodes) {
        BitSet right = (BitSet) nodes.clone();
        right.andNot(view.wrong());
        return right;
    }

    /** Describes how far the node's clock is off; empty if it is right or unknown. */
    public String complaint(int node) {
        View now = view;
        long ahead = aheadMillis.get(node);
        long off = ahead - now.timeMillis();
        if (!now.isSure()
                || ahead == UNKNOWN
                || (Math.abs(off) <= slackMillis && !now.wrong().get(node))) {
            return "";
        }
        return "its clock is " + Math.abs(off) / 1000.0 + " s " + (off > 0 ? "ahead of" : "behind")
                + " the clocks of the other nodes";
    }
}
