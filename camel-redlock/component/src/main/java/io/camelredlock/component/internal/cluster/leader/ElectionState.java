// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.admin.monitor.NamespaceReport.Role;

/**
 * The part that this member takes in the election of one namespace. {@link NamespaceStateMachine} explains the changes.
 */
enum ElectionState {
    /** Takes no part, because nothing uses the namespace or the context stops. */
    IDLE,
    /** Sends nothing, and learns the leader from its balancing group. */
    RESTING,
    /** Watches who leads, without competing. */
    OBSERVING,
    COMPETING,
    LEADING,
    /** Still leads, but has closed its input, to hand over for balance when the work has finished. */
    MOVING,
    /** Has stepped down, and keeps the lease until its work has ended. */
    DRAINING;

    boolean leads() {
        return this == LEADING || this == MOVING;
    }

    /**
     * Returns the role that operators see of a member that does not lead. Even LEADING has one, because a lease may run
     * out before the machine leaves that state.
     */
    Role roleWithoutTerm(boolean disabled, boolean paused) {
        return switch (this) {
            case IDLE -> disabled ? Role.DISABLED : Role.IDLE;
            case RESTING, OBSERVING -> disabled ? Role.DISABLED : paused ? Role.PAUSED : Role.FOLLOWER;
            case COMPETING, LEADING, MOVING -> Role.FOLLOWER;
            case DRAINING -> Role.LEAVING;
        };
    }

    boolean competes() {
        return this == COMPETING || leads();
    }
}
