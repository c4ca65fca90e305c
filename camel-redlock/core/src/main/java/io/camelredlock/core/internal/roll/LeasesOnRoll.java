// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import io.camelredlock.core.internal.time.LeaseValidity;
import io.camelredlock.core.spi.Incarnation;
import io.camelredlock.core.spi.Ticker;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The leases for which a member answers in the roll call. It must neither sign on new data nor remove its line while
 * one of them could still go on without its keys there (S-P4, S-J4). Guarded by the lock of {@link RollCall}.
 */
final class LeasesOnRoll {

    /** What the roll call knows of one lease. */
    static final class Entry {

        /** The data that has given the lease its deadline. */
        private Incarnation home;

        private long deadline;

        /**
         * Until when the lease may go on on other data. That is the end of the line that covered its last extension,
         * because every newcomer waits longer (S-P6).
         */
        private long movableUntil;

        private boolean hasEnded;

        private Entry(Incarnation home, long deadline, long movableUntil) {
            this.home = home;
            this.deadline = deadline;
            this.movableUntil = movableUntil;
        }
    }

    private final Ticker ticker;
    private final Set<Entry> entries = new LinkedHashSet<>();

    /** The entries whose keys have not been seen on the node's present data yet. */
    private final Set<Entry> unmoved = new LinkedHashSet<>();

    private boolean hasOvertaken;
    private long overtakerUntil;

    LeasesOnRoll(Ticker ticker) {
        this.ticker = ticker;
    }

    Entry begin(Incarnation data, long deadline, long lineEnd) {
        Entry entry = new Entry(data, deadline, lineEnd);
        entries.add(entry);
        return entry;
    }

    /** The member has overtaken a holder that may be in doubt, and must spoil any roll call until this time (S-J5). */
    void overtook(long untilNanos) {
        hasOvertaken = true;
        overtakerUntil = untilNanos;
    }

    /** The node shows new data, on which each lease must appear before the member signs. */
    void arrive() {
        unmoved.addAll(entries);
    }

    /** Whether an extension by this data may count. The lease's home proves itself by its fencing counter (S-J2). */
    boolean mayGoOnAt(Entry entry, Incarnation data) {
        return isHome(entry, data) || mayMoveTo(entry, data);
    }

    /** No newcomer waits on data that is marked as known to be empty, as by the test kit, so it proves nothing. */
    private boolean mayMoveTo(Entry entry, Incarnation data) {
        return !isPast(entry.movableUntil) && !(data.isMarked() && data.markedMillis() == 0);
    }

    boolean isHome(Entry entry, Incarnation data) {
        return entry.home.equals(data);
    }

    /** Whether the lease keeps the member from signing, because it has yet to appear on this new data. */
    boolean awaitsKeys(Entry entry, Incarnation data) {
        return unmoved.contains(entry) && !isHome(entry, data) && mayMoveTo(entry, data);
    }

    void hasKeys(Entry entry) {
        unmoved.remove(entry);
    }

    /** Records an extension that counts. A reply after the end of the lease changes nothing. */
    void extended(Entry entry, Incarnation data, long deadline, long lineEnd) {
        if (!entry.hasEnded) {
            entry.home = data;
            entry.deadline = deadline;
            entry.movableUntil = LeaseValidity.later(entry.movableUntil, LeaseValidity.later(deadline, lineEnd));
        }
    }

    /**
     * The member has read the roll of this data. If a lease's deadline there has passed, an overtaker may have come and
     * left the roll since, so only this data can still prove the lease (S-J4).
     */
    void readRollOf(Incarnation data) {
        long now = ticker.nanos();
        for (Entry entry : entries) {
            if (entry.home.equals(data) && now - entry.deadline >= 0) {
                entry.movableUntil = LeaseValidity.earlier(entry.movableUntil, entry.deadline);
            }
        }
        dropOutdated();
    }

    /** The work of a lost lease may rely on it until its deadline, but no longer. */
    void lost(Entry entry, long deadline) {
        entry.hasEnded = true;
        entry.movableUntil = LeaseValidity.earlier(entry.movableUntil, deadline);
    }

    void givenBack(Entry entry) {
        entry.hasEnded = true;
        entries.remove(entry);
        unmoved.remove(entry);
    }

    /** Whether the member may sign, as far as its leases go. */
    boolean haveMoved() {
        return !isOvertaker() && unmoved.stream().allMatch(entry -> isPast(entry.movableUntil));
    }

    /** Whether the others may forget the member. */
    boolean areOver() {
        dropOutdated();
        return !isOvertaker() && entries.stream().allMatch(entry -> isPast(entry.movableUntil));
    }

    /**
     * Whether the others may forget a member that stops. A lease that it has left to expire does not count, or every
     * free lock would wait as after a crash.
     */
    boolean haveEnded() {
        return !isOvertaker() && entries.stream().allMatch(entry -> entry.hasEnded);
    }

    private boolean isOvertaker() {
        return hasOvertaken && !isPast(overtakerUntil);
    }

    private void dropOutdated() {
        entries.removeIf(entry -> entry.hasEnded && isPast(entry.movableUntil));
        unmoved.removeIf(entry -> isPast(entry.movableUntil));
    }

    private boolean isPast(long nanos) {
        return ticker.nanos() - nanos >= 0;
    }
}
