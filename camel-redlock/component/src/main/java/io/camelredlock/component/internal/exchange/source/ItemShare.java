// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.source;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tells one exchange whether its item must go back to its source. The consumer's own exchange has a share, and so has
 * each part for which it waits. All shares of an item see the same notes, which say why {@code GiveBack} returns it to
 * its source. No handler or strategy can clear a note, as it can the exception of an exchange. Thread-safe.
 */
public final class ItemShare {

    /** The notes of one item. Its lock guards all changes. */
    private static final class Notes {

        /** The failure of each share. A handler that names it can still withdraw it. */
        final Map<ItemShare, Exception> open = new ConcurrentHashMap<>(2);

        /** A failure that nothing withdraws, because the term is over or a part has been left out. */
        volatile @Nullable Exception lasting;

        /** Whether the consumer has the outcome, as when a time-out has abandoned a part that still runs. */
        boolean isClosed;

        /** Whether the broker may soon give the item up. */
        final boolean isLate;

        Notes(boolean isLate) {
            this.isLate = isLate;
        }
    }

    /** The share of the exchange that waits for this part. Null for the consumer's own exchange. */
    public final @Nullable ItemShare whole;

    /**
     * A {@code RecipientWatch} has seen this failure in the running step. {@code GiveBack} notes it only if that step
     * hides it, because a retry or a fail-over may still cure a failure that the step passes on.
     */
    public volatile @Nullable Exception failureOfRecipient;

    private final AtomicInteger runningHandlers = new AtomicInteger();
    private final String exchangeId;
    private final Notes notes;

    /** Creates the share of the consumer's own exchange. */
    ItemShare(String exchangeId, boolean isLate) {
        this.exchangeId = exchangeId;
        this.whole = null;
        this.notes = new Notes(isLate);
    }

    private ItemShare(String exchangeId, ItemShare whole) {
        this.exchangeId = exchangeId;
        this.whole = whole;
        this.notes = whole.notes;
    }

    /** Whether a catch-all that stores the item may keep it: its delivery is late, and no note is for good. */
    public boolean mayBeStored() {
        return notes.isLate && notes.lasting == null;
    }

    /** Returns the share of an exchange that carries this one: it is a new part, or has got the result of a part. */
    public ItemShare of(String id) {
        for (ItemShare share = this; share != null; share = share.whole) {
            if (share.exchangeId.equals(id)) {
                return share;
            }
        }
        return new ItemShare(id, this);
    }

    /** Counts a step of a handler that must run to its end, such as a doFinally, with the routes that it calls. */
    public void enterHandler() {
        runningHandlers.incrementAndGet();
    }

    public void leaveHandler() {
        runningHandlers.decrementAndGet();
    }

    public boolean isInHandler() {
        return runningHandlers.get() > 0 || (whole != null && whole.isInHandler());
    }

    /** Notes a failure of this exchange. Returns false if that is too late to bring the item back. */
    public boolean note(Exception failure) {
        synchronized (notes) {
            if (!notes.isClosed) {
                notes.open.putIfAbsent(this, failure);
            }
            return !notes.isClosed;
        }
    }

    /** Like {@link #note}, but no handler can keep the item afterwards. */
    public boolean noteForGood(Exception failure) {
        synchronized (notes) {
            if (!notes.isClosed && notes.lasting == null) {
                notes.lasting = failure;
            }
            return !notes.isClosed;
        }
    }

    /** Withdraws the notes of this exchange and of its parts, because a handler has asked for that failure. */
    public void withdraw() {
        notes.open.keySet().removeIf(this::includes);
    }

    /** Returns the failure of this exchange or of one of its parts, or one that is noted for good. */
    @Nullable
    public Exception failure() {
        if (notes.lasting != null || notes.open.isEmpty()) {
            return notes.lasting;
        }
        return notes.open.entrySet().stream()
                .filter(open -> includes(open.getKey()))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(null);
    }

    /** Returns a failure of any exchange of the item. */
    @Nullable
    public Exception failureOfItem() {
        return whole == null ? failure() : whole.failureOfItem();
    }

    /** Returns why the item goes back, if it does, and takes no further notes. */
    @Nullable
    public Exception close() {
        synchronized (notes) {
            notes.isClosed = true;
            return failureOfItem();
        }
    }

    private boolean includes(@Nullable ItemShare other) {
        return other != null && (other == this || includes(other.whole));
    }
}
