// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.fitness;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.camel.Route;

/** Everything that {@link LeaderFitness} asks of the election of its namespace. No method blocks. */
public interface FitnessPort {

    String namespace();

    /** The routes that the drain of this namespace waits for. */
    List<Route> routes();

    /** The fencing token of this member's lease, also while it drains; 0 if it has none. */
    long term();

    boolean isLeading();

    /** Whether this member leads, and is not closing its input for a move. */
    boolean takesWork();

    /** Whether this member has stepped down and waits for its work. */
    boolean isDraining();

    /** Whether an operator has paused the namespace on all members. */
    boolean isPaused();

    /** The other member that leads, as far as this one knows. */
    Optional<String> otherLeader();

    boolean hasOtherMembers();

    /** Whether another member is listed, and no move has been called off a short while ago. */
    boolean mayMove();

    /** Whether all listeners have seen all changes and have returned. */
    boolean areListenersSettled();

    /** Names the application's listeners that have not yet returned from the news of a loss. */
    List<String> busyListeners();

    /**
     * Returns the stops that Camel still runs after the end of a term, if the namespace has a single route. A stop
     * equals no later one.
     */
    Set<?> stopsOfOnlyRoute();

    Duration shutdownTimeout();

    /** Runs the action while the state of the election cannot change. The action must not block. */
    void atomically(Runnable action);

    /** Steps down, drains, and competes again after the pause. Has no effect unless this member leads. */
    void resign(Duration pause);

    /** Tells the listeners of a running drain now, although its work has not ended. */
    void stopWaitingForWork();

    /** Tells the listeners of a running drain, and leaves the lease to expire. */
    void abandonDrain();
}
