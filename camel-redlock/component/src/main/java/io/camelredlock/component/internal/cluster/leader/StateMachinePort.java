// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.cluster.drain.DrainPort;
import io.camelredlock.component.internal.cluster.drain.DrainReason;
import io.camelredlock.component.internal.cluster.drain.DrainableWork;
import io.camelredlock.component.internal.cluster.drain.LeadershipDrain;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Everything that the {@link NamespaceStateMachine} and its {@link LeadershipDrain} ask of the engine and of Camel. No
 * method blocks.
 */
interface StateMachinePort extends DrainPort {

    ElectionConditions.Context context();

    /** Whether the engine has a term for this member, and has not been told to leave it. */
    boolean isElected();

    /** Whether an operator has paused the namespace on all members. */
    boolean isPaused();

    /** Whether this member obeys pauses, but has not read them within one ttl. */
    boolean mayHaveMissedPause();

    /** Competes, or continues a term whose lease has not been released yet. */
    void compete();

    /** Ends the term at once, and releases its lease when the stage completes. */
    void leave(boolean observe, CompletionStage<?> drained);

    DrainableWork work(DrainReason reason);

    /** Records the orderly end of a term. */
    void steppedDown(DrainReason reason);

    void schedule(Duration delay, Runnable task);

    /** Runs a task that may block, on another thread than the timer. */
    void probe(Runnable task);
}
