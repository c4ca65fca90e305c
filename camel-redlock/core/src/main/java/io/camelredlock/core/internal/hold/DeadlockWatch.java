// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.internal.acquire.AcquisitionStarter;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Decides when a wait without a chosen timeout gives up. A transaction keeps a name until its commit, and meanwhile may
 * wait for the waiter: for a row of the waiter's transaction, or for its thread. Nobody can see that, so the waiter
 * gives up if such a state has lasted for the limit. Any other wait goes on, as does one for Redis. Not thread-safe.
 */
final class DeadlockWatch implements BooleanSupplier {

    /** A short timeout of the engine must not turn ordinary waits into failures. */
    private static final Duration SHORTEST_LIMIT = Duration.ofSeconds(30);

    private final AcquisitionStarter nodes;
    private final Ticker ticker;
    private final LeaseRequest request;
    private final ThreadLocks.Host host;
    private final LockedCallDrain entries;
    private Optional<Lease> lastKept = Optional.empty();
    private long since;

    DeadlockWatch(
            AcquisitionStarter nodes,
            Ticker ticker,
            LeaseRequest request,
            ThreadLocks.Host host,
            LockedCallDrain entries) {
        this.nodes = nodes;
        this.ticker = ticker;
        this.request = request;
        this.host = host;
        this.entries = entries;
        this.since = ticker.nanos();
    }

    static Duration limit(Duration engineTimeout) {
        return Collections.max(List.of(engineTimeout, SHORTEST_LIMIT));
    }

    /** Whether the waiter must give up. It asks on its own thread, about once a second. */
    @Override
    public boolean getAsBoolean() {
        long now = ticker.nanos();
        if (!host.canJoinTransaction() && !hasSameKeeper()) {
            since = now;
        }
        if (now - since < limit(nodes.options().timeout()).toNanos()) {
            return false;
        }
        since = now;
        return hasHolder();
    }

    private boolean hasSameKeeper() {
        Optional<Lease> before = lastKept;
        lastKept = entries.onlyKept()
                .map(ThreadHold::lease)
                .filter(lease -> !Collections.disjoint(ThreadHold.resourcesOf(lease), request.resources()))
                .findAny()
                .or(() -> host.keptByAnyThread(request));
        return lastKept.isPresent() && lastKept.equals(before);
    }

    private boolean hasHolder() {
        try {
            return Waiting.on(nodes.inspect(request)).isPresent();
        } catch (RedlockException outage) {
            return false;
        }
    }
}
