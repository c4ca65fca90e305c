// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

/** Why a new holder has to wait for a previous one. Later releases may add causes. */
public enum TakeoverCause {
    /** The server is new, or it lost its data shortly before this member first reached it. */
    NEW_SERVER,
    /** The server restarted. */
    RESTART,
    /** The server replaced another master. */
    FAILOVER,
    /** The server lost its data while it ran, as with {@code FLUSHALL}. */
    FLUSH,
    /** The server evicted keys. */
    EVICTION,
    /** The key of a lock disappeared before its time. */
    VANISHED_KEY,
    /** The server's clock moved against the member's. */
    CLOCK_STEP,
    /**
     * The server, the network or the member paused or was slow, so a step of the server's clock would have gone
     * unnoticed. Or the server has refused requests, so a holder that it has refused too may be about to return.
     */
    PAUSE,
    /** An operator released this lock by force, and its holder may not have noticed yet. */
    FORCED_RELEASE,
    /** The engine cannot check whether the server keeps its data. */
    UNCHECKED_SERVER,
    /** The member always waits: {@link Takeover#STRICT}. */
    STRICT,
    /** The member waits for the others to report, or until they can hold no lock: {@link Takeover#ROLL_CALL}. */
    ROLL_CALL
}
