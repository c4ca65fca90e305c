// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

/** The operations of a redlock producer. The constants are spelled as in a URI. */
public enum RedlockOperation {
    /** Acquires the lock, waiting up to the timeout. */
    acquire,
    /** Makes one attempt to acquire the lock, unless the step has a timeout. */
    tryAcquire,
    /** Resets the lease to the ttl, or adds time to it. */
    extend,
    /** Releases the lock. */
    release,
    /** Reports the holder and the time that this exchange has left. */
    status,
    /** Turns the lease into a string that another process can adopt. */
    handover,
    /** Continues a lease that another process has handed over. */
    adopt,
    /** Lets one member run each tick of a schedule, and ends the route on the others when the tick has finished. */
    oncePerTick,
    /**
     * Adopts a handed-over lease, or acquires all its resources if it has ended or Redis is unreachable. The header
     * {@link RedlockConstants#ADOPTED} says which happened.
     */
    adoptOrAcquire
}
