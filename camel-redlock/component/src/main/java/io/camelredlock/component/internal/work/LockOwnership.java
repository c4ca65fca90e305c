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
 * <p>An exchange that enters a lock gets a <i>claim</i> on it, which one of its completions holds. The claim of a lock
 * step moves to {@code seda:} with its completion. The claim of a policy stays with the exchange that runs the policy's
 * block. When the last claim ends, the lock ends, or lasts only for the shares of its senders (see {@link LockSender}).
 */
final class LockOwnership {

    /** A completion that can own a lock. */
    interface Claimant {

        /** Whether the exchange has the completion. */
        boolean isOwnedBy(Exchange exchange);
    }

    private @Nullable Claimant stepClaimant;

    /** Whether the latest entry has made the step's claim. {@link #beginBlock} then takes that claim back. */
    private boolean isStepClaimNew;

    /**
     * The owners that have entered the lock through a policy, once for each block. In a transaction an owner stays
     * listed after its block, and is not added again.
     */
    private final List<Claimant> blockClaimants = new ArrayList<>(1);

    /**
     * Notes that the lock has been entered. That counts as the entry of a lock step, unless {@link #beginBlock}
     * follows.
     */
    synchronized void enter(Claimant moving) {
        isStepClaimNew = stepClaimant == null;
        stepClaimant = stepClaimant == null ? moving : stepClaimant;
    }

    /** Turns the latest entry into the claim of a policy's block. */
    synchronized void beginBlock(Claimant staying) {
        stepClaimant = isStepClaimNew ? null : stepClaimant;
        isStepClaimNew = false;
        blockClaimants.add(staying);
    }

    /**
     * Drops the claim of a block that has ended. If {@code lasts} is set, one claim stays until the end of the
     * exchange.
     */
    synchronized void endBlock(Claimant staying, boolean lasts) {
        if (!lasts || blockClaimants.indexOf(staying) != blockClaimants.lastIndexOf(staying)) {
            blockClaimants.remove(staying);
        }
    }

    /** Drops the claims of the completion, and returns whether they were the last ones. */
    synchronized boolean end(Claimant ended) {
        boolean had = blockClaimants.removeIf(ended::equals) || ended.equals(stepClaimant);
        stepClaimant = ended.equals(stepClaimant) ? null : stepClaimant;
        return had && isEmpty();
    }

    synchronized boolean isEmpty() {
        return stepClaimant == null && blockClaimants.isEmpty();
    }

    synchronized boolean movesWith(Claimant moving) {
        return moving.equals(stepClaimant);
    }

    synchronized boolean isInBlock() {
        return !blockClaimants.isEmpty();
    }

    synchronized int blocks() {
        return blockClaimants.size();
    }

    boolean isOwnedBy(Exchange exchange) {
        return all().stream().anyMatch(claimant -> claimant.isOwnedBy(exchange));
    }

    private synchronized List<Claimant> all() {
        List<Claimant> all = new ArrayList<>(blockClaimants);
        if (stepClaimant != null) {
            all.add(stepClaimant);
        }
        return all;
    }
}
