// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.internal.round.NodeGroup;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@linkplain LateRelease late releases} of one engine. It repeats them once per {@code extendPeriod}, and whenever
 * a node returns. Thread-safe.
 */
final class LateReleases {

    /** Unlike paused work, a late release keeps no rows and no messages. */
    private static final Duration LONGEST = Duration.ofHours(1);

    private final NodeGroup nodes;
    private final ActiveClaims claims;
    private final Map<LeaseState, LateRelease> open = new LinkedHashMap<>(); // ordered for replays
    private boolean isScheduled;

    LateReleases(NodeGroup nodes, ActiveClaims claims) {
        this.nodes = nodes;
        this.claims = claims;
    }

    /** Takes a lease that has ended and whose work is over, unless the nodes cannot tell whether it was overtaken. */
    void add(LeaseState lease) {
        if (!lease.hasStarted() || !nodes.showsEveryHolder()) {
            return;
        }
        LateRelease release = new LateRelease(nodes, lease);
        synchronized (this) {
            if (open.putIfAbsent(lease, release) != null) {
                return;
            }
            schedule();
        }
        send(release);
    }

    void repeat() {
        List<LateRelease> due;
        synchronized (this) {
            open.values().removeIf(release -> release.isOver(LONGEST));
            due = List.copyOf(open.values());
            schedule();
        }
        due.forEach(this::send);
    }

    /** While other work of this member claims the names, the nodes must remember that a holder has not released. */
    private void send(LateRelease release) {
        if (claims.on(release.request()).isEmpty()) {
            release.send();
        }
    }

    private void schedule() {
        if (!isScheduled && !open.isEmpty()) {
            isScheduled = true;
            nodes.timers().after(nodes.options().extendPeriod().toNanos(), () -> {
                synchronized (this) {
                    isScheduled = false;
                }
                repeat();
            });
        }
    }
}
