// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.drain;

import java.util.List;

/**
 * The work under a leadership that is about to end, as one drain sees it. Only {@link #isFinished}, {@link #read} and
 * {@link #isConnected} run the application's code, and so may block. Thread-safe.
 */
public interface DrainableWork {

    /**
     * Begins to suspend the consumers that a listener would cut off. Returns false if there is nothing to wait for.
     *
     * @param isFinal whether work that outlasts the drain is cut off, as in a stop. A move is called off instead.
     */
    boolean closeInput(boolean isFinal);

    /** Whether a listener could stop the routes now without failing an exchange. */
    boolean isFinished();

    /** Whether a consumer has not started in this term. */
    boolean mayStillStart();

    /** Resumes the consumers that {@link #closeInput} has suspended and nobody has stopped since. */
    void openInput();

    /** Reads whether the work has ended, and no more can begin. */
    RouteWorkSnapshot read();

    /**
     * Begins to stop the suspended consumers that no listener will stop. Call it repeatedly, and only when the work has
     * ended.
     */
    default void stopConsumers(long nowNanos) {}

    /** Whether a consumer may still have its connection, although it starts no work. */
    default boolean isConnected() {
        return false;
    }

    /** Whether a consumer is being created or logs in. */
    default boolean isConnecting() {
        return false;
    }

    /** The warnings of the routes whose schedules may fall due during the drain. */
    default List<SkippedTickWarning> tickWarnings() {
        return List.of();
    }

    /** Whether a reading may query an aggregation repository. */
    boolean isCostlyToRead();
}
