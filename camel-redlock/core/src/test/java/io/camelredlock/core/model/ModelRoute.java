// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Mandate;
import java.util.OptionalLong;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the server that a {@link ModelNode} connects to. The tests of the Jedis module implement it with the shipped
 * decisions.
 */
public interface ModelRoute {

    /** The route to a server that is never replaced. */
    ModelRoute DIRECT = () -> Mandate.PERMANENT;

    /** The mandate for a command that is sent now, or null if the node must not vote. */
    @Nullable
    Mandate mandate();

    /** The configuration epoch of the master; 0 until the first fail-over. */
    default String epoch() {
        return ModelMarker.FIRST_EPOCH;
    }

    /** Whether a marker that was written in this epoch counts. */
    default boolean acceptsMarkerOf(String markerEpoch) {
        return true;
    }

    /** The start of the latest check that found the present server; empty if the address never moves (S-P6). */
    default OptionalLong checkedNanos() {
        return OptionalLong.empty();
    }

    /** Brings the next check forward. */
    default void checkSoon() {}

    /** What the replicas of this server say about another master (S-J6, S-J8). */
    default Replication replication(ModelServer server) {
        return Replication.NONE;
    }

    /** The server refused a command with this error code. */
    default void redirected(String code) {}

    /** Delays the answers of each witness, or of the name service (number 0). A negative delay loses the answer. */
    default void delayAnswers(IntToLongFunction nanosByWitness) {}

    /** Runs on the master just before each command of the present connection, and returns the mandate of the reply. */
    default Mandate arrive(ModelServer server, Mandate sentWith) {
        return sentWith;
    }
}
