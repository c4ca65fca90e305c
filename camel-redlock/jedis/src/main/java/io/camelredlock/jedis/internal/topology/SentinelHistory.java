// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the answers of one listed Sentinel, in order to tell whether it may have forgotten a fail-over (S-M5).
 */
final class SentinelHistory {

    private final long longestHoldNanos;
    private SentinelView view;
    private String masterRunId;
    private long settledNanos;
    private long forgetfulUntilNanos;
    private @Nullable MasterAddress confirmed;

    /**
     * Trusts the Sentinel's uptime only here, at the first contact. The member times later restarts by its own clock.
     */
    SentinelHistory(SentinelView first, Duration longestHold) {
        this.longestHoldNanos = longestHold.toNanos();
        this.view = first;
        this.masterRunId = first.masterRunId();
        // Redis subtracts two rounded times, so the uptime may be a second too long.
        long uptimeNanos = TimeUnit.SECONDS.toNanos(Math.max(0, first.run().uptimeSeconds() - 1));
        started(first.run().steadyNanos() - uptimeNanos);
    }

    void answered(SentinelView next) {
        MasterAddress named = next.report().master();
        if (!next.run().id().equals(view.run().id())) {
            started(next.run().steadyNanos());
        } else if (!follows(named, view.report().master()) && next.steadyNanos() - forgetfulUntilNanos > 0) {
            // SENTINEL REMOVE and MONITOR forget a fail-over without a restart.
            forgetfulUntilNanos = next.steadyNanos();
        }
        if (next.steadyNanos() - view.steadyNanos() > longestHoldNanos) {
            confirmed = null; // It may have learned and forgotten a fail-over meanwhile.
        }
        // SENTINEL RESET clears the master's run id for a moment.
        if (!next.masterRunId().isEmpty() || !named.equals(view.report().master())) {
            masterRunId = next.masterRunId();
        }
        view = next;
        if (isConfirmed()) {
            confirm();
        }
    }

    private void started(long startNanos) {
        settledNanos = startNanos + longestHoldNanos;
        forgetfulUntilNanos = settledNanos;
        confirmed = null;
    }

    SentinelView view() {
        return view;
    }

    String id() {
        return view.report().witnessId();
    }

    /** Whether the Sentinel has run for longer than any lease lasts. */
    boolean isSettled() {
        return view.steadyNanos() - settledNanos >= 0;
    }

    /**
     * Returns until when the Sentinel may have forgotten a fail-over. Only later news of the other Sentinels shows that
     * it has missed none.
     */
    long forgetfulUntilNanos() {
        return forgetfulUntilNanos;
    }

    /**
     * Records that the Sentinel has missed no fail-over. That outlasts SENTINEL RESET, which keeps master and epoch.
     */
    void confirm() {
        confirmed = view.report().master();
    }

    boolean isConfirmed() {
        return confirmed != null && follows(view.report().master(), confirmed);
    }

    /** Whether both Sentinels name one server in one epoch, perhaps under different addresses. */
    boolean agreesWith(SentinelHistory other) {
        MasterAddress own = view.report().master();
        MasterAddress theirs = other.view.report().master();
        return own.equals(theirs) || (own.epoch().equals(theirs.epoch()) && other.hasSeen(masterRunId));
    }

    /** Whether the Sentinel has found that run id behind the address that it names. */
    boolean hasSeen(String runId) {
        return !runId.isEmpty() && runId.equals(masterRunId);
    }

    private static boolean follows(MasterAddress later, MasterAddress earlier) {
        return later.equals(earlier) || Long.parseLong(later.epoch()) > Long.parseLong(earlier.epoch());
    }
}
