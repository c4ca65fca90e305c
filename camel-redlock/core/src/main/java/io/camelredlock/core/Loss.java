// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.util.List;

/**
 * Why a lease ended.
 *
 * @param reason the kind of loss
 * @param detail a description for logs
 * @param votes the answers that ended the lease, in the configured order; empty if it ended for another reason
 */
public record Loss(Reason reason, String detail, List<Vote> votes) {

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
