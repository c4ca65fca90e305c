// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ClientClock;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.VirtualTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One forced release by an operator, and the leases that it may have hit. Running it marks the end of the operator's
 * call.
 */
final class Removal implements Runnable {

    private final VirtualTime time;
    private final List<ModelServer> servers;
    private final Resource resource;
    private final ClientClock clock;
    /** The members that had keys during the call, and until when those keys would have lasted. */
    private final Map<String, Long> keyEnds = new HashMap<>();

    private final Set<String> holders;
    private long overNanos = Long.MAX_VALUE;

    /** The keys of {@code holders} belong to leases that the referee already knows. */
    Removal(VirtualTime time, Resource resource, ClientClock clock, List<String> holders, List<ModelServer> servers) {
        this.servers = servers;
        this.time = time;
        this.resource = resource;
        this.clock = clock;
        this.holders = new HashSet<>(holders);
    }

    @Override
    public void run() {
        overNanos = Math.min(overNanos, time.nanos());
    }

    /**
     * Notes the keys that exist during the call, including those of attempts in flight, and adds their tokens to the
     * set.
     */
    void observe(Map<Resource, Set<String>> removable, WorkReferee work) {
        if (overNanos == Long.MAX_VALUE && !clock.isKilled()) {
            work.mayBeFreed(resource);
            Set<String> tokens = removable.computeIfAbsent(resource, key -> new HashSet<>());
            for (ModelServer server : servers) {
                server.token(resource).ifPresent(tokens::add);
                server.timeLeft(resource)
                        .ifPresent(left ->
                                keyEnds.merge(server.lastHolder(resource), time.nanos() + left.toNanos(), Math::max));
            }
        }
    }

    /** Whether it may have hit a lease that is granted now without a takeover wait. */
    boolean mayHit(String member, Set<Resource> resources) {
        if (clock.isKilled()) {
            run();
        }
        if (!resources.contains(resource)) {
            return false;
        }
        boolean wasInFlight = time.nanos() < keyEnds.getOrDefault(member, Long.MIN_VALUE) && holders.add(member);
        return wasInFlight || time.nanos() <= overNanos;
    }
}
