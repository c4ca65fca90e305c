// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import io.camelredlock.core.spi.Vote;
import java.util.List;

/**
 * Why a lease ended.
 *
 * @param reason the kind of loss
 * @param detail a description for logs
 * @param votes the answers that ended the lease, in the configured order; empty if it ended for another reason
 * @param wouldRecur whether a repeat of the work would end the same way although Redis is well, as after
 *     {@code maxHold}, a refused adoption, or the ttl of a lease without automatic extension
 */
public record Loss(Reason reason, String detail, List<Vote> votes, boolean wouldRecur) {

    /** The kinds of loss. */
    public enum Reason {
        /** The deadline passed before an extension succeeded. */
        EXPIRED,
        /**
         * Too many nodes lost the keys, for example in a fail-over, or granted them to another holder. The detail says
         * which.
         */
        TAKEN_OVER,
        /** Somebody called {@link Redlock#forceRelease}. */
        FORCE_RELEASED,
        /** The holder released or abandoned the lease. */
        RELEASED,
        /** The lease reached {@code maxHold}. */
        HELD_TOO_LONG,
        /** The holder called {@link Lease#handover}. */
        HANDED_OVER,
        /** The engine was closed. */
        CLOSED
    }

    public Loss {
        votes = List.copyOf(votes);
    }

    /** Creates a loss that would recur only if its reason is an act of the holder, or {@code maxHold}. */
    public Loss(Reason reason, String detail, List<Vote> votes) {
        this(
                reason,
                detail,
                votes,
                reason == Reason.RELEASED || reason == Reason.HANDED_OVER || reason == Reason.HELD_TOO_LONG);
    }

    /**
     * Describes the loss for logs. It leaves out the name {@code TAKEN_OVER}, which misleads after a restart of Redis.
     */
    @Override
    public String toString() {
        if (reason == Reason.TAKEN_OVER && !detail.isEmpty()) {
            return detail;
        }
        return reason + (detail.isEmpty() ? "" : " (" + detail + ")");
    }
}
