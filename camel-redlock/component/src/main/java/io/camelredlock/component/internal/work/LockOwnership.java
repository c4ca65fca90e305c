// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;

/**
 * Records which completions own a lock, so that a lock which both a step and a policy have entered ends only when both
 * have finished. Thread-safe.
 *
 * <p>An exchange that enters a lock makes one of its completions an <i>owner</i>. That of a lock step moves to
 * {@code seda:}. That of a policy stays with the exchange that runs the policy's block. When the last owner ends, the
 * lock ends, or lasts only for the shares of its senders (see {@link LockSender}).
 */
final class LockOwnership {

    /** A completion that can own a lock. */
    interface Owner {

        /** Whether the exchange has the completion. */
        boolean isOwnedBy(Exchange exchange);
    }

    private @Nullable Owner stepOwner;

    /** Whether the latest entry has set the step's owner. {@link #beginBlock} then takes that back. */
    private boolean isStepOwnerNew;

    /**
     * The owners that have entered the lock through a policy, once for each block. In a transaction an owner stays
     * listed after its block, and is not added again.
     */
    private final List<Owner> blockOwners = new ArrayList<>(1);

    /**
     * Notes that the lock has been entered. That counts as the entry of a lock step, unless {@link #beginBlock}
     * follows.
     */
    synchronized void enter(Owner moving) {
        isStepOwnerNew = stepOwner == null;
        stepOwner = stepOwner == null ? moving : stepOwner;
    }

    /** Turns the latest entry into that of a policy's block. */
    synchronized void beginBlock(Owner staying) {
        stepOwner = isStepOwnerNew ? null : stepOwner;
        isStepOwnerNew = false;
        blockOwners.add(staying);
    }

    /**
     * Drops the owner of a block that has ended. If {@code lasts} is set, it stays listed once until the end of the
     * exchange.
     */
    synchronized void endBlock(Owner staying, boolean lasts) {
        if (!lasts || blockOwners.indexOf(staying) != blockOwners.lastIndexOf(staying)) {
            blockOwners.remove(staying);
        }
    }

    /** Drops the completion, and returns whether it was the last owner. */
    synchronized boolean end(Owner ended) {
        boolean had = blockOwners.removeIf(ended::equals) || ended.equals(stepOwner);
        stepOwner = ended.equals(stepOwner) ? null : stepOwner;
        return had && isEmpty();
    }

    synchronized boolean isEmpty() {
        return stepOwner == null && blockOwners.isEmpty();
    }

    synchronized boolean movesWith(Owner moving) {
        return moving.equals(stepOwner);
    }

    synchronized boolean isInBlock() {
        return !blockOwners.isEmpty();
    }

    synchronized int blocks() {
        return blockOwners.size();
    }

    boolean isOwnedBy(Exchange exchange) {
        return all().stream().anyMatch(owner -> owner.isOwnedBy(exchange));
    }

    private synchronized List<Owner> all() {
        List<Owner> all = new ArrayList<>(blockOwners);
        if (stepOwner != null) {
            all.add(stepOwner);
        }
        return all;
    }
}
