// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one data set of a node (S-T2). Immutable.
 *
 * @param marker the text of the node's marker key, {@code random:runId:replicationId:nodeTimeMs}, as the script saw it; empty
 *     if there was none
 * @param runId the run id of the server that answered; empty if it is not known
 * @param replicationId the replication id of its data, from the INFO after the batch; empty if it is not known
 */
public record Incarnation(String marker, String runId, String replicationId) {

    /** Nothing is known. */
    public static final Incarnation UNKNOWN = new Incarnation("", "", "");

    // Every vote compares incarnations, and the generated equals is slow until the JIT compiler has optimized it.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Incarnation that
                && marker.equals(that.marker)
                && runId.equals(that.runId)
                && replicationId.equals(that.replicationId);
    }

    @Override
    public int hashCode() {
        return Objects.hash(marker, runId, replicationId);
    }
}
