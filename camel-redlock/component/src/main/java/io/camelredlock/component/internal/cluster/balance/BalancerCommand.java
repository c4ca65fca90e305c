// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

/**
 * The balancer's order to this member's election of one namespace. The {@link Balancer} cannot appoint a leader, so it
 * spreads the namespaces by telling its member where to compete.
 */
public enum BalancerCommand {
    COMPETE,
    /** Finish the work and hand the leadership over. */
    HAND_OVER,
    OBSERVE,
    /** Send nothing, because another member of the group leads or is about to. */
    REST
}
