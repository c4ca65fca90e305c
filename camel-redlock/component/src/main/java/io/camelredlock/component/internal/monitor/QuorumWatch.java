// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.component.internal.engine.CamelEngine;
import java.time.Duration;

/** Checks periodically whether enough nodes can vote, because an idle member sends no commands that would show it. */
public final class QuorumWatch {

    /** Called when the quorum is lost or regained, with the state of each node. */
    public interface Listener {
        void quorumChanged(boolean present, String nodes);
    }

    private static final Duration PERIOD = Duration.ofMillis(250);

    private final CamelEngine engine;
    private final Listener listener;
    private final long checksPerTtl;
    private volatile long failedChecks;
    private boolean everPresent;
    private boolean reportedMissing;

    QuorumWatch(CamelEngine engine, Listener listener) {
        this.engine = engine;
        this.listener = listener;
        this.checksPerTtl = Math.max(1, engine.redlock().options().ttl().dividedBy(PERIOD));
    }

    void start() {
        engine.repeat(PERIOD, "check the quorum", this::check);
    }

    /** Whether the quorum has been missing for one ttl. Until then, leases may still be valid. */
    boolean isMissing() {
        return failedChecks >= checksPerTtl;
    }

    private synchronized void check() {
        boolean present = engine.redlock().hasQuorum();
        failedChecks = present ? 0 : failedChecks + 1;
        boolean changed = present ? reportedMissing : !reportedMissing && (everPresent || isMissing());
        everPresent |= present;
        if (changed) {
            reportedMissing = !present;
            listener.quorumChanged(present, engine.redlock().nodeConditions().toString());
        }
    }
}
