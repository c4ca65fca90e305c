// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.component.RedlockClusterEvent.Kind;
import io.camelredlock.component.internal.engine.CamelEngine;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * Checks periodically whether enough nodes can vote, because an idle member sends no commands that would show it.
 */
final class QuorumWatch {

    static final Duration PERIOD = Duration.ofMillis(250);

    private final CamelEngine engine;
    private final long checksPerTtl;
    private volatile long failedChecks;
    private boolean everPresent;
    private boolean reportedMissing;

    QuorumWatch(CamelEngine engine) {
        this.engine = engine;
        this.checksPerTtl = Math.max(1, engine.redlock().options().ttl().dividedBy(PERIOD));
    }

    /** Whether the quorum has been missing for one ttl. Until then, leases may still be valid. */
    boolean isMissing() {
        return failedChecks >= checksPerTtl;
    }

    /** Calls the listener when the quorum is lost or regained, with the state of each node. */
    synchronized void check(BiConsumer<Kind, String> listener) {
        boolean present = engine.redlock().hasQuorum();
        failedChecks = present ? 0 : failedChecks + 1;
        boolean changed = present ? reportedMissing : !reportedMissing && (everPresent || isMissing());
        everPresent |= present;
        if (changed) {
            reportedMissing = !present;
            Kind kind = present ? Kind.QUORUM_REGAINED : Kind.QUORUM_LOST;
            listener.accept(kind, engine.redlock().nodeConditions().toString());
        }
    }
}
