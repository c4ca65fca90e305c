// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.time.Timers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leases of one engine that are in doubt (S-J0). It tells operators when work begins to pause and how that ends,
 * once for all leases that one outage hits. Thread-safe.
 */
final class LeasesInDoubt {

    private static final Logger LOG = LoggerFactory.getLogger(LeasesInDoubt.class);

    private final Timers timers;
    private final Set<LeaseState> leases = new HashSet<>();
    private final Map<Resource, LeaseState> byResource = new HashMap<>();
    private volatile int count;
    private long sinceNanos;
    private int resumed;
    private int lost;

    LeasesInDoubt(Timers timers) {
        this.timers = timers;
    }

    /** Reads the phase of the lease again, because threads may report its transitions out of order. */
    synchronized void update(LeaseState lease) {
        LeasePhase phase = lease.lastPhase();
        if (phase instanceof LeasePhase.InDoubt) {
            add(lease);
        } else if (leases.remove(lease)) {
            lease.request().resources().forEach(resource -> byResource.remove(resource, lease));
            resumed += phase instanceof LeasePhase.Valid ? 1 : 0;
            lost += phase instanceof LeasePhase.Ended ? 1 : 0;
            if (leases.isEmpty()) {
                logEnd();
            }
        }
        count = leases.size();
    }

    private void add(LeaseState lease) {
        List<Resource> resources = lease.request().resources();
        if (leases.isEmpty()) {
            sinceNanos = timers.nowNotAhead();
            resumed = 0;
            lost = 0;
            logSoon(() -> LOG.warn(
                    "Redis has not confirmed the lease on {} in time. Work under it, and under any other such lease, pauses"
                            + " at its next step. It goes on if Redis shows within {} s that nobody else has held its lock.",
                    resources,
                    DoubtRule.LONGEST.toSeconds()));
        }
        leases.add(lease);
        resources.forEach(resource -> byResource.put(resource, lease));
    }

    private void logEnd() {
        String text = "The pause has ended after " + (timers.nowNotAhead() - sinceNanos) / 1_000_000
                + " ms. Leases that go on: " + resumed + ". Leases that are lost: " + lost + ".";
        logSoon(() -> LOG.warn(text));
    }

    /** A log can block, and the thread that notices a transition may be one that works under the lease. */
    private void logSoon(Runnable line) {
        timers.after(0, line);
    }

    /** Whether a lease on one of the resources is in doubt. Its work may still run, and it has no claim yet (S-X5). */
    boolean keepOut(LeaseRequest request) {
        if (count == 0) {
            return false;
        }
        synchronized (this) {
            return request.resources().stream().anyMatch(byResource::containsKey);
        }
    }

    int count() {
        return count;
    }
}
