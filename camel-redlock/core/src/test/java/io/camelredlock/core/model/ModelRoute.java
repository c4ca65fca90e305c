// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Mandate;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Chooses the server that a {@link ModelNode} connects to. It stands in for the topology code of the Jedis module. */
public interface ModelRoute {

    /** The route to a server that is never replaced. */
    ModelRoute DIRECT = () -> Mandate.PERMANENT;

    /** The mandate for a command that is sent now, or null if the node must not vote. */
    @Nullable
    Mandate mandate();

    /** The configuration epoch of the master; 0 until the first fail-over. */
    default int epoch() {
        return 0;
    }

    /** The server refused a command with this error code. */
    default void redirected(String code) {}

    /** Delays the answers of each witness, or of the name service (number 0). A negative delay loses the answer. */
    default void delayAnswers(IntToLongFunction nanosByWitness) {}

    /** The mandate of a reply that shows a promotion. */
    default Mandate onPromotedServer(Mandate sentWith) {
        return sentWith;
    }

    /** Whether the client may write the marker (S-M3). With an expired mandate it would undo the marker of a later epoch for ever. */
    default boolean mayMark() {
        return true;
    }
}
