// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

/**
 * How ready a namespace of this member is to move to another. The readiest comes first, so that the {@link MovePlanner}
 * hands over an idle namespace before it interrupts a busy one.
 */
public enum MoveReadiness {
    /** Its move has begun. */
    MOVING,
    IDLE,
    BUSY,
    /** Its last move was called off a short while ago. */
    NOT_YET
}
