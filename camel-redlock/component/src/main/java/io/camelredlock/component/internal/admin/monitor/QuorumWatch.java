// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import io.camelredlock.component.RedlockClusterEvent.Kind;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * Checks periodically whether enough nodes can vote, because an idle member sends no commands that would show it.
 */
final class QuorumWatch {

    static final Duration PERIOD = Duration.ofMillis(250);

    /** How long after the engine has opened a probe still waits for its first quorum. */
    private static final Duration FIRST_CONNECTIONS = Duration.ofSeconds(2);

    private final CamelEngine engine;
    private final long checksPerTtl;
    private final Duration startupLimit;
    private final long openedNanos;
    private final CompletableFuture<Void> firstQuorum = new CompletableFuture<>();
    private volatile long failedChecks;
    private boolean reportedMissing;

    /** After {@code startupLimit}, unless that is zero, the member counts as started even without Redis. */
    QuorumWatch(CamelEngine engine, Duration startupLimit) {
        this.engine = engine;
        this.startupLimit = startupLimit;
        this.openedNanos = engine.redlock().ticker().nanos();
        this.checksPerTtl = Math.max(1, engine.redlock().options().ttl().dividedBy(PERIOD));
    }

    /** Whether the quorum has been missing for one ttl. Until then, leases may still be valid. */
    boolean isMissing() {
        return failedChecks >= checksPerTtl;
    }

    /** Whether the member has reached a quorum, now or at any check, or the limit of its start has passed. */
    boolean hasStarted() {
        return firstQuorum.isDone()
                || engine.redlock().hasQuorum()
                || (!startupLimit.isZero() && age().compareTo(startupLimit) >= 0);
    }

    /**
     * Gives a new engine a moment to connect. The start does not wait for that, so a probe that follows it at once
     * would fail although Redis is well.
     */
    void awaitFirstConnections() {
        Duration left = FIRST_CONNECTIONS.minus(age());
        if (left.isPositive() && !hasStarted()) {
            Waiting.atMost(left, firstQuorum);
        }
    }

    private Duration age() {
        return Duration.ofNanos(engine.redlock().ticker().nanos() - openedNanos);
    }

    /** Calls the listener when the quorum is lost or regained, with the state of each node. */
    synchronized void check(BiConsumer<Kind, String> listener) {
        boolean present = engine.redlock().hasQuorum();
        failedChecks = present ? 0 : failedChecks + 1;
        boolean changed = present ? reportedMissing : !reportedMissing && (firstQuorum.isDone() || isMissing());
        if (present) {
            firstQuorum.complete(null);
        }
        if (changed) {
            reportedMissing = !present;
            Kind kind = present ? Kind.QUORUM_REGAINED : Kind.QUORUM_LOST;
            listener.accept(kind, engine.redlock().nodeConditions().toString());
        }
    }
}
