// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.Incarnation;

/** Compares the identities that a node reports for its data (S-T2). Stateless. */
public final class Incarnations {

    private Incarnations() {}

    /** Whether the node identified itself. Without that, the engine cannot detect a change of its data. */
    public static boolean isKnown(Incarnation shown) {
        return !shown.runId().isEmpty() && !shown.replicationId().isEmpty();
    }

    /** Whether the marker was written for this server and data set. */
    public static boolean isMarked(Incarnation shown) {
        String marker = shown.marker();
        int run = marker.indexOf(':') + 1;
        int replication = run + shown.runId().length() + 1;
        int time = replication + shown.replicationId().length() + 1;
        return isKnown(shown)
                && run > 0
                && marker.startsWith(shown.runId(), run)
                && marker.startsWith(":", replication - 1)
                && marker.startsWith(shown.replicationId(), replication)
                && marker.startsWith(":", time - 1)
                && isNumber(marker, time);
    }

    private static boolean isNumber(String marker, int from) {
        int digits = marker.length() - from;
        boolean number = digits > 0 && digits <= 18;
        for (int i = from; number && i < marker.length(); i++) {
            number = marker.charAt(i) >= '0' && marker.charAt(i) <= '9';
        }
        return number;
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
                && (before.marker().equals(later.marker()) || before.marker().isEmpty() && isMarked(later));
    }
}
