// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to probe the address of one connection, and whether that connection may still vote (S-D2). A
 * <i>probe</i> is a short second connection, which shows whether the address still leads to the same server. Does no
 * I/O. Safe for use by several threads.
 */
public final class ProbeSchedule {

    /**
     * The least time for which a probe counts. Without it, a small ttl would make the probes flood the server with
     * connections, and a busy client would miss them.
     */
    private static final Duration SHORTEST_VALIDITY = Duration.ofSeconds(4);

    private static final int ATTEMPTS_PER_VALIDITY = 8;

    private final boolean neverMoves;
    private final boolean isClassic;
    private final long validityNanos;
    private volatile String runId = "";
    private volatile long confirmedNanos;
    private volatile long dueNanos;
    private volatile boolean hasMoved;

    /** {@code nowNanos} is a time before the connection opens. */
    public ProbeSchedule(@Nullable Duration addressLag, RedlockOptions engine, long nowNanos) {
        this.neverMoves = Duration.ZERO.equals(addressLag);
        this.isClassic = !engine.takeover().mayWait();
        this.validityNanos = validity(engine.shortestMaxTtl()).toNanos();
        this.confirmedNanos = nowNanos;
        this.dueNanos = nowNanos + validityNanos / 2;
    }

    /** How long a member uses a connection after it last saw the address lead to the same server. */
    static Duration validity(Duration maxTtl) {
        return Collections.max(List.of(maxTtl, SHORTEST_VALIDITY));
    }

    /** Records the server that the connection reached. A server that hides its run id cannot be probed. */
    public void connected(String serverRunId) {
        runId = neverMoves ? "" : serverRunId;
    }

    /**
     * Whether the connection may still vote. With {@code takeover=classic} a failed probe does not end it, because that
     * mode never waits for an old server.
     */
    public boolean isValid(long nowNanos) {
        return runId.isEmpty() || (!hasMoved && (isClassic || nowNanos - confirmedNanos < validityNanos));
    }

    /** Whether the caller must start a probe now. If that probe fails, another is due soon. */
    public boolean claimProbe(long nowNanos) {
        boolean isDue = !runId.isEmpty() && nowNanos - dueNanos >= 0;
        if (isDue) {
            dueNanos = nowNanos + validityNanos / ATTEMPTS_PER_VALIDITY;
        }
        return isDue;
    }

    /** Records the run id that a probe found, empty if it failed. Returns whether the address has moved. */
    public boolean probed(long startNanos, String foundRunId) {
        if (foundRunId.equals(runId)) {
            confirmedNanos = startNanos;
            dueNanos = startNanos + validityNanos / 2;
        } else if (!foundRunId.isEmpty()) {
            hasMoved = true;
        }
        return hasMoved;
    }

    /** The start of the latest connection or probe that reached the server. */
    public long confirmedNanos() {
        return confirmedNanos;
    }

    /**
     * The start of the latest connection or probe that reached the server; empty if the address never moves, and so
     * needs no check (S-P).
     */
    public OptionalLong checkedNanos() {
        return neverMoves ? OptionalLong.empty() : OptionalLong.of(confirmedNanos);
    }

    /** Makes a probe due now. */
    public void hurry(long nowNanos) {
        dueNanos = nowNanos;
    }
}
