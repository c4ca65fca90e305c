// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import io.camelredlock.core.spi.Incarnation;

/** One client's view of a server's marker (S-T2, S-M3). It caches its results, which saves the simulation much time. */
final class ModelMarker {

    static final String FIRST_EPOCH = "0";

    private Incarnation valid = Incarnation.UNKNOWN;
    private String marker = "";
    private String epoch = FIRST_EPOCH;

    /** The random part of a new marker. It also carries the epoch, which Redis keeps in a key beside the marker. */
    static String fresh(String random, ModelRoute route) {
        return random + "@" + route.epoch();
    }

    /** Hides a marker that the route does not accept. */
    Incarnation accepted(Incarnation stored, boolean hasEpoch, ModelRoute route) {
        if (!stored.marker().equals(marker)) {
            marker = stored.marker();
            int at = marker.indexOf('@');
            epoch = at < 0 ? FIRST_EPOCH : marker.substring(at + 1, marker.indexOf(':', at));
        }
        return route.acceptsMarkerOf(hasEpoch ? epoch : FIRST_EPOCH)
                ? stored
                : new Incarnation("", stored.runId(), stored.replicationId());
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
