// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

import io.camelredlock.core.Loss;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverPendingException;

/**
 * Receives the measurements of an engine. Override the methods that you need.
 *
 * <p>The engine calls them concurrently on its own threads, also on its timer and under its locks. So they must be
 * thread-safe and fast. It logs the first exception and ignores the rest.
 *
 * <p>For gauges, read {@code Redlock.leases()}, {@code Redlock.waiters()},
 * {@code Redlock.takeoverDelay()}, {@code Admin.leases()}, {@code Admin.leasesInDoubt()}, {@code Admin.dataChanges} and
 * {@code LeaderElection.isLeader()}.
 */
public interface Metrics {

    /** Turns measuring off, at no cost. */
    Metrics NONE = new Metrics() {};

    /** The result of a round. */
    enum Result {
        /** A quorum granted. */
        GRANTED,
        /** Too many nodes refused, or the engine asked fewer than a quorum. */
        REFUSED,
        /** Too many nodes failed, were silent or were ineligible. */
        NO_QUORUM
    }

    /** How the wait for a lock ended. */
    enum Wait {
        /** The caller got the lease. */
        ACQUIRED,
        /** Somebody else held the lock, and the caller did not want to wait. */
        BUSY,
        /** Somebody else held the lock until the timeout or the retries were used up. */
        TIMED_OUT,
        /** The caller got an exception, for example because too few nodes answered. */
        FAILED,
        /** The caller cancelled or was interrupted, or the engine closed. */
        CANCELLED
    }

    /**
     * An acquisition of a lock has ended. Elections and the leases of {@code Marks} do not count.
     *
     * @param nanos from the call to the result, including any takeover wait
     */
    default void lockWait(Wait result, long nanos) {}

    /**
     * The lease on a lock has ended in any way. Elections and the leases of {@code Marks} do not count.
     *
     * @param nanos how long this engine held it
     */
    default void lockHeld(long nanos) {}

    /**
     * The votes decided a round. An extension of a lease is a round with {@link Verb#EXTEND}.
     *
     * @param nanos from the first message to the decision
     */
    default void round(Verb verb, Result result, long nanos) {}

    /**
     * A vote has arrived or timed out.
     *
     * @param node the name of the node
     * @param nanos from the first message of the round to the vote
     */
    default void vote(String node, Vote.Kind kind, long nanos) {}

    /**
     * A takeover wait has ended (S-T5).
     *
     * @param held true if the caller got the lease; false if it gave up or lost the keys
     * @param nanos from the grant to the end of the wait
     */
    default void takeoverWait(boolean held, long nanos) {}

    /** A caller got a {@link TakeoverPendingException}, because the takeover wait was longer than its timeout. */
    default void takeoverPending(TakeoverCause cause) {}

    /** A lease or leadership was lost. */
    default void lost(Loss.Reason reason) {}
}
