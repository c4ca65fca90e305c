// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.spi.Incarnation;

/**
 * Compares the identities that a node reports for its data, to tell whether it may have lost keys in between (S-T2). An
 * identity consists of the server's run id, its replication id, and a random key, the <i>marker</i>. Stateless.
 */
public final class DataSetComparison {

    private DataSetComparison() {}

    static boolean isSameServer(Incarnation one, Incarnation other) {
        return one.runId().equals(other.runId()) && one.replicationId().equals(other.replicationId());
    }

    /** Whether both identify the same data. Writing a missing marker changes nothing. */
    public static boolean isContinuedBy(Incarnation before, Incarnation later) {
        return isSameServer(before, later)
                && (before.marker().equals(later.marker()) || (before.marker().isEmpty() && later.isMarked()));
    }
}
