// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.balance;

/** How ready a namespace of this member is to move. The readiest comes first. */
public enum MoveReadiness {
    /** Its move has begun. */
    MOVING,
    IDLE,
    BUSY,
    /** Its last move was called off a short while ago. */
    NOT_YET
}
