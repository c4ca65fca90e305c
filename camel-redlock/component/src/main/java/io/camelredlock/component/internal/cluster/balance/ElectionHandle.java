// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import java.util.Optional;

/** This member's part in the election of one namespace, as the {@link Balancer} needs it. */
public interface ElectionHandle {

    String namespace();

    /** Whether a route or other code uses the namespace, and the context is not about to stop. */
    boolean isInUse();

    /** Whether the namespace is paused or disabled, or the member has resigned from it or cannot work. */
    boolean declines();

    /** Whether an operator has paused the namespace on all members. */
    boolean isPaused();

    boolean isLeading();

    /** Whether this member has given the leadership up and waits for its work to end. */
    boolean isDraining();

    /**
     * The leader that the election itself has seen; empty while the member does not watch the election, and believes
     * its group's reports.
     */
    Optional<String> observedLeader();

    /** How ready the namespace is to move. One that this member no longer leads counts as moving. */
    MoveReadiness readiness();

    /**
     * Applies the balancer's decision for this namespace. The claimant is the member of the group that says it leads.
     */
    void assign(BalancerCommand assignment, Optional<String> claimant);
}
