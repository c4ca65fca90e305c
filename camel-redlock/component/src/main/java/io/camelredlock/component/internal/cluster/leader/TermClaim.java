// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.cluster.drain.RoutesByNamespace;
import io.camelredlock.core.LeaderElection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Has a former leader claim its namespace after an outage has ended its term, so that nobody leads beside its running
 * exchanges. Like an orderly change of leader, that waits at most for Camel's shutdown time-out. Thread-safe.
 */
final class TermClaim {

    private final String namespace;
    private final RoutesByNamespace routes;
    private volatile long token;
    private volatile @Nullable LeaderElection election;

    TermClaim(String namespace, RoutesByNamespace routes) {
        this.namespace = namespace;
        this.routes = routes;
    }

    void attachTo(LeaderElection created, Duration shutdownTimeout) {
        election = created;
        created.keepOthersOutWhile(() -> routes.isBusyInTerm(namespace, token), shutdownTimeout);
    }

    void termBegins(LeaderElection won) {
        token = won.heldFencingToken().orElse(0);
    }

    boolean isActive() {
        LeaderElection current = election;
        return current != null && current.isClaiming();
    }

    /**
     * Lets the claim expire, and returns whether there was one. That stops the engine's election, so this takes it up
     * again as the state demands.
     */
    boolean abandon(ElectionState state) {
        LeaderElection current = election;
        if (current == null || !current.isClaiming()) {
            return false;
        }
        current.abandon();
        if (state.competes()) {
            current.start();
        } else if (state == ElectionState.OBSERVING) {
            current.disable(CompletableFuture.completedFuture(null));
        }
        return true;
    }
}
