// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

/** The orderly ways in which a leader gives up its namespace. */
enum Event {
    STOP_CONTEXT,
    SUSPEND_CONTEXT,
    STOP_VIEW,
    STOP_ROUTE,
    RESIGN,
    DISABLE,
    /** The leader has the weight 0, so it moves the namespace by itself, at a moment of its own choice. */
    BALANCE
}
