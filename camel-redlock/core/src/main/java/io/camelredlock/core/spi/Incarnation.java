// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import java.util.regex.Pattern;

/**
 * Identifies one data set of a node. It changes when the node may have lost keys, as after a restart, a flush or a
 * fail-over (S-T2). Immutable.
 *
 * @param marker the text of the node's marker key, {@code random:runId:replicationId:nodeTimeMs}, as the script saw it;
 *     empty if there was none
 * @param runId the run id of the server that answered; empty if it is not known
 * @param replicationId the replication id of its data, from the INFO after the batch; empty if it is not known
 */
public record Incarnation(String marker, String runId, String replicationId) {

    /** Nothing is known. */
    public static final Incarnation UNKNOWN = new Incarnation("", "", "");

    private static final Pattern MILLIS = Pattern.compile("\\d{1,18}");

    /** Returns whether the node identified itself. Without that, the engine cannot detect a change of its data. */
    public boolean isKnown() {
        return !runId.isEmpty() && !replicationId.isEmpty();
    }

    /** Returns whether the marker was written for this server and data set. */
    public boolean isMarked() {
        String identity = ":" + runId + ":" + replicationId + ":";
        int start = marker.indexOf(':');
        return isKnown()
                && marker.startsWith(identity, start)
                && MILLIS.matcher(marker.substring(start + identity.length())).matches();
    }

    /** Returns the date of the marker, by the node's clock. Requires {@link #isMarked}. */
    public long markedMillis() {
        return Long.parseLong(marker.substring(marker.lastIndexOf(':') + 1));
    }
}
