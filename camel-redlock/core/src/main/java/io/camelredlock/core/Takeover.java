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
     * The new holder waits as with {@link #GUARDED}, but the engine also uses servers that hide their identity (S-T9).
     * On those it notices an empty server, but no restart or fail-over that loses only the latest writes.
     */
    MARKER,
    /**
     * The default. The new holder waits as with {@link #GUARDED}. But after a restart or fail-over of the only Redis,
     * the wait ends as soon as all members have reached the new server, and running leases go on (S-P). In return, a
     * member that starts after all others have vanished waits until their leases must have ended.
     */
    ROLL_CALL;

    /**
     * Returns whether a new holder ever waits for earlier leases. Such a mode checks the data and the clock of each
     * node.
     */
    public boolean mayWait() {
        return switch (this) {
            case GUARDED, STRICT, MARKER, ROLL_CALL -> true;
            case CLASSIC -> false;
        };
    }

    /** Returns whether a new holder waits even if the nodes show that nothing was lost. */
    public boolean alwaysWaits() {
        return switch (this) {
            case STRICT -> true;
            case GUARDED, CLASSIC, MARKER, ROLL_CALL -> false;
        };
    }

    /** Returns whether the members end the wait early by reporting to the new server, if they use only one Redis. */
    public boolean hasRollCall() {
        return switch (this) {
            case ROLL_CALL -> true;
            case GUARDED, STRICT, CLASSIC, MARKER -> false;
        };
    }
}
