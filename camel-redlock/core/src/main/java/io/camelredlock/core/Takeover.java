// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/**
 * When a new holder must wait until earlier leases have ended, because their keys may have vanished from Redis too
 * early (S-T).
 */
public enum Takeover {
    /** The new holder waits unless a quorum of the nodes shows that no earlier lease can have lost its key there. */
    GUARDED,
    /** The new holder always waits. Use this mode if you trust neither the data nor the clocks of the nodes. */
    STRICT,
    /**
     * The new holder never waits. This is textbook Redlock, which is only as safe as the data and clocks of the nodes.
     */
    CLASSIC,
    /**
     * The new holder waits as with {@link #GUARDED}, but a leader keeps its term when its only Redis fails over or
     * restarts (S-Y). In return, the successor of a leader that did not release also waits until it has confirmed that
     * its server is still the master.
     */
    CONFIRMED,
    /**
     * The new holder waits as with {@link #GUARDED}, but the engine also uses servers that hide their identity (S-T9).
     * On those it notices an empty server, but no restart or fail-over that loses only the latest writes.
     */
    MARKER,
    /**
     * Leaders behave as with {@link #CONFIRMED}. For all other leases, the wait after a fail-over or restart of the
     * only Redis ends as soon as all members have reached the new server, and running leases go on (S-P).
     */
    ROLL_CALL;

    /**
     * Returns whether a leader keeps its term when its only Redis fails over. Such a mode needs Sentinels or {@code
     * addressLag}.
     */
    public boolean keepsTerms() {
        return switch (this) {
            case CONFIRMED, ROLL_CALL -> true;
            case GUARDED, STRICT, CLASSIC, MARKER -> false;
        };
    }

    /**
     * Returns whether a new holder ever waits for earlier leases. Such a mode checks the data and the clock of each
     * node.
     */
    public boolean mayWait() {
        return switch (this) {
            case GUARDED, STRICT, CONFIRMED, MARKER, ROLL_CALL -> true;
            case CLASSIC -> false;
        };
    }

    /** Returns whether a new holder waits even if the nodes show that nothing was lost. */
    public boolean alwaysWaits() {
        return switch (this) {
            case STRICT -> true;
            case GUARDED, CLASSIC, CONFIRMED, MARKER, ROLL_CALL -> false;
        };
    }

    /** Returns whether the members end the wait early by reporting to the new server, if they use only one Redis. */
    public boolean hasRollCall() {
        return switch (this) {
            case ROLL_CALL -> true;
            case GUARDED, STRICT, CLASSIC, CONFIRMED, MARKER -> false;
        };
    }
}
