// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import io.camelredlock.core.internal.takeover.NodeClocks;
import io.camelredlock.core.internal.time.SteadyClock;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Proposes fencing tokens (S-F1). A proposal exceeds every token seen so far and follows the nodes' clocks, so that
 * nodes that lost their counters agree at once. The nodes issue the tokens, so a proposal that they reject costs a
 * round trip but never breaks the order. Thread-safe.
 */
public final class FencingProposals {

    private static final long TOKENS_PER_MILLI = 1024;

    private final NodeClocks clocks;
    private final SteadyClock time;
    private final long slackMillis;
    private final AtomicLong highest = new AtomicLong();
    private volatile long floorMillis;

    /** {@code slackMillis} is how far ahead of its clock a node accepts a proposal. */
    FencingProposals(NodeClocks clocks, SteadyClock time, long slackMillis) {
        this.clocks = clocks;
        this.time = time;
        this.slackMillis = slackMillis;
    }

    List<Long> next(int resources) {
        return Collections.nCopies(resources, next());
    }

    private long next() {
        long byClock = Math.max(floorMillis, clocks.millis(time.notAhead())) * TOKENS_PER_MILLI;
        long above = highest.get() + 1;
        boolean isBelievable = above - byClock <= slackMillis * TOKENS_PER_MILLI;
        return isBelievable ? Math.max(above, byClock) : byClock;
    }

    void from(long nodeMillis) {
        floorMillis = nodeMillis;
    }

    /** The first time of a node's clock whose proposals exceed these tokens. */
    public static long millisAbove(List<Long> tokens) {
        return tokens.isEmpty() ? 0 : Collections.max(tokens) / TOKENS_PER_MILLI + 1;
    }

    void saw(List<Long> tokens) {
        tokens.forEach(token -> highest.accumulateAndGet(token, Math::max));
    }
}
