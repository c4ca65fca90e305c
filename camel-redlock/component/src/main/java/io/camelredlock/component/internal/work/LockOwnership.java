// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * The completions that own a lock, the last of which ends it or leaves it to its senders. The claim of a lock step moves to {@code seda:} with its
 * completion. The claim of a policy stays with the exchange of the block. Thread-safe.
 */
final class LockOwnership {

    /** A completion that can own a lock. */
    interface Claimant {

        /** Whether the exchange has the completion. */
        boolean isOwnedBy(Exchange exchange);
    }

    private @Nullable Claimant ofStep;
    private boolean isOfLatestEntry;

    /**
     * The owners that have entered the lock through a policy, once for each block. In a transaction an owner stays
     * listed after its block, and is not added again.
     */
    private final List<Claimant> ofBlocks = new ArrayList<>(1);

    /** Notes that the lock has been entered. That counts as the entry of a lock step, unless {@link #beginBlock} follows. */
    synchronized void enter(Claimant moving) {
        isOfLatestEntry = ofStep == null;
        ofStep = ofStep == null ? moving : ofStep;
    }

    synchronized void beginBlock(Claimant staying) {
        ofStep = isOfLatestEntry ? null : ofStep;
        isOfLatestEntry = false;
        ofBlocks.add(staying);
    }

    /** Leaves the claim of a block that has ended to the end of its exchange, or drops it. */
    synchronized void endBlock(Claimant staying, boolean lasts) {
        if (!lasts || ofBlocks.indexOf(staying) != ofBlocks.lastIndexOf(staying)) {
            ofBlocks.remove(staying);
        }
    }

    /** Drops the claims of the completion, and returns whether they were the last ones. */
    synchronized boolean end(Claimant ended) {
        boolean had = ofBlocks.removeIf(ended::equals) || ended.equals(ofStep);
        ofStep = ended.equals(ofStep) ? null : ofStep;
        return had && isEmpty();
    }

    synchronized boolean isEmpty() {
        return ofStep == null && ofBlocks.isEmpty();
    }

    synchronized boolean movesWith(Claimant moving) {
        return moving.equals(ofStep);
    }

    synchronized boolean isInBlock() {
        return !ofBlocks.isEmpty();
    }

    synchronized int blocks() {
        return ofBlocks.size();
    }

    boolean isOwnedBy(Exchange exchange) {
        return all().stream().anyMatch(claimant -> claimant.isOwnedBy(exchange));
    }

    private synchronized List<Claimant> all() {
        List<Claimant> all = new ArrayList<>(ofBlocks);
        if (ofStep != null) {
            all.add(ofStep);
        }
        return all;
    }
}
