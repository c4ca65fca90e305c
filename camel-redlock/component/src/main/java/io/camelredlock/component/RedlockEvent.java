// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

/** The events of a redlock consumer. The constants are spelled as in the header. */
public enum RedlockEvent {
    /** This member no longer leads. */
    lost,
    /** The leader has changed, or there is none. */
    leaderChanged,
    /** This member leads. */
    gained,
    /** A member has left the cluster. */
    memberLeft,
    /** A member has joined the cluster. */
    memberJoined
}
