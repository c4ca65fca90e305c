// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.Incarnation;
import java.util.regex.Pattern;

/** Compares the identities that a node reports for its data (S-T2). Stateless. */
public final class Incarnations {

    private static final Pattern MILLIS = Pattern.compile("\\d{1,18}");

    private Incarnations() {}

    /** Whether the node identified itself. Without that, the engine cannot detect a change of its data. */
    public static boolean isKnown(Incarnation shown) {
        return !shown.runId().isEmpty() && !shown.replicationId().isEmpty();
    }

    /** Whether the marker was written for this server and data set. */
    public static boolean isMarked(Incarnation shown) {
        String marker = shown.marker();
        String identity = ":" + shown.runId() + ":" + shown.replicationId() + ":";
        int start = marker.indexOf(':');
        return isKnown(shown)
                && marker.startsWith(identity, start)
                && MILLIS.matcher(marker.substring(start + identity.length())).matches();
    }

    /** When the marker was written, by the node's clock. Requires {@link #isMarked}. */
    public static long markedMillis(Incarnation shown) {
        return Long.parseLong(shown.marker().substring(shown.marker().lastIndexOf(':') + 1));
    }

    /** Whether both identify the same data. Writing a missing marker changes nothing. */
    public static boolean isContinuedBy(Incarnation before, Incarnation later) {
        boolean sameServer =
                before.runId().equals(later.runId()) && before.replicationId().equals(later.replicationId());
        return sameServer
                && (before.marker().equals(later.marker()) || (before.marker().isEmpty() && isMarked(later)));
    }
}
