// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.Incarnation;

/** One client's view of a server's marker (S-T2, S-M3). It caches its results, which saves the simulation much time. */
final class ModelMarker {
    private Incarnation shown = Incarnation.UNKNOWN;
    private Incarnation inEpoch = Incarnation.UNKNOWN;
    private Incarnation valid = Incarnation.UNKNOWN;
    private int shownEpoch;

    /** Makes the epoch part of the incarnation, so that a marker of another epoch is invalid. */
    Incarnation inEpoch(Incarnation incarnation, int epoch) {
        if (epoch != shownEpoch || !incarnation.equals(shown)) {
            shown = incarnation;
            shownEpoch = epoch;
            inEpoch = epoch == 0
                    ? shown
                    : new Incarnation(shown.marker(), shown.runId() + "@" + epoch, shown.replicationId());
        }
        return inEpoch;
    }

    /** Whether the marker is missing or belongs to other data. */
    boolean needsWriting(Incarnation incarnation) {
        if (incarnation.equals(valid) || incarnation.isMarked()) {
            valid = incarnation;
            return false;
        }
        return incarnation.isKnown();
    }
}
