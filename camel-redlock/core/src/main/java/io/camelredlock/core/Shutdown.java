// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.round.NodeGroup;
import io.camelredlock.core.spi.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes an engine: ends its elections, acquisitions and leases, and disconnects. Thread-safe. */
final class Shutdown {

    private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

    /**
     * How many node timeouts a closing engine waits: enough for a running attempt and its release, on a busy machine.
     */
    private static final int ROUNDS = 4;

    private final Supplier<CompletableFuture<Void>> closeRest;

    /**
     * The elections to end. The references are weak, because the timers and attempts of a running election keep it
     * alive.
     */
    private final Set<LeaderElection> elections =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final AtomicBoolean begun = new AtomicBoolean();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** {@code closeRest} runs after the elections have begun to close. */
    Shutdown(Supplier<CompletableFuture<Void>> closeRest) {
        this.closeRest = closeRest;
    }

    /** Ends the election with the engine. */
    LeaderElection include(LeaderElection election) {
        elections.add(election);
        return election;
    }

    /** Hands the leaderships over, and leaves the engine open for locks. */
    void endElections() {
        elections.forEach(LeaderElection::handOver);
    }

    /** Starts to close; completes when all releases have ended. */
    CompletableFuture<Void> begin() {
        if (begun.compareAndSet(false, true)) {
            List<CompletableFuture<?>> ends = new ArrayList<>();
            elections.forEach(election -> ends.add(election.close()));
            ends.add(closeRest.get());
            FailureGuard.whenDone(
                    CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)),
                    (_, _) -> released.complete(null));
        }
        return released;
    }

    /**
     * Waits and disconnects on this thread: the timer thread may be gone, and a node cannot be closed from its own
     * thread.
     */
    void run(NodeGroup nodes, Runnable whenClosed) {
        try {
            Duration longest =
                    Duration.ofMillis(Math.max(1_000, ROUNDS * nodes.timeout().toMillis()));
            if (!Waiting.atMost(longest, begin())) {
                LOG.warn("The engine could not finish every release before it closed; the keys will expire."
                        + " Check that the nodes answer, and close the engine before its scheduler.");
            }
        } finally {
            nodes.all()
                    .forEach(node -> FailureGuard.run(node::close, "Node {} could not be disconnected", node.name()));
            whenClosed.run();
        }
    }
}
