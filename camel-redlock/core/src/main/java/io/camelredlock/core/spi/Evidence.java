// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.spi;

/**
 * The state of a node's data and clock, as one reply shows it. The engine decides from it whether a new holder must
 * wait for an earlier one (S-T). Immutable.
 *
 * @param incarnation identifies the data set that answered
 * @param clock the node's time
 * @param vanished whether a grant of one of the resources was gone before its time (S-T3)
 * @param neverClean why the engine cannot rely on this node's data, in words an operator can act on; else empty
 * @param mandate the evidence that the server is the only master of the node
 * @param unreleasedEndMillis the latest end, by the node's clock, of an earlier grant of the resources that its holder
 *     did not release (S-T4); 0 if there is no such grant, and {@link #UNKNOWN_END} if that is in doubt
 * @param evictedMillis a time of the node's clock that is not before its latest eviction (S-T6); 0 if it has evicted
 *     nothing
 * @param promoted whether the server has replaced another master. This only tells operators why its data is new
 * @param listedSinceMillis the time of the node's clock since which it has recorded each grant in a way that outlasts
 *     the eviction of the lock's keys (S-G7); 0 if it keeps no such record
 */
public record Evidence(
        Incarnation incarnation,
        ClockSample clock,
        boolean vanished,
        String neverClean,
        Mandate mandate,
        long unreleasedEndMillis,
        long evictedMillis,
        boolean promoted,
        long listedSinceMillis) {

    /** Nobody can tell whether every holder released, as after a clock step. The engine then assumes the worst. */
    public static final long UNKNOWN_END = -1;

    /** Nothing is known of the node. */
    public static final Evidence NONE = new Evidence(Incarnation.UNKNOWN, ClockSample.NONE, false, "");

    /** Creates evidence that says nothing of unreleased grants. */
    public Evidence(Incarnation incarnation, ClockSample clock, boolean vanished, String neverClean, Mandate mandate) {
        this(incarnation, clock, vanished, neverClean, mandate, UNKNOWN_END, 0, false, 0);
    }

    /**
     * Creates the evidence of a plain server: it reports no unreleased grants, no Sentinels or cluster nodes vouch for
     * it, and it replaced no other server.
     */
    public Evidence(Incarnation incarnation, ClockSample clock, boolean vanished, String neverClean) {
        this(incarnation, clock, vanished, neverClean, Mandate.PERMANENT);
    }

    /**
     * Returns a time of the node's clock after which it has made no grant that an eviction may have erased; 0 if it
     * evicted nothing.
     */
    public long unlistedEvictionMillis() {
        return listedSinceMillis == 0 ? evictedMillis : Math.min(evictedMillis, listedSinceMillis);
    }

    /** Returns a copy with this reading of the node's clock. */
    public Evidence withClock(ClockSample sample) {
        return new Evidence(
                incarnation,
                sample,
                vanished,
                neverClean,
                mandate,
                unreleasedEndMillis,
                evictedMillis,
                promoted,
                listedSinceMillis);
    }

    /** Returns a copy with this {@link #unreleasedEndMillis}. */
    public Evidence withUnreleasedEnd(long endMillis) {
        return new Evidence(
                incarnation,
                clock,
                vanished,
                neverClean,
                mandate,
                endMillis,
                evictedMillis,
                promoted,
                listedSinceMillis);
    }
}
