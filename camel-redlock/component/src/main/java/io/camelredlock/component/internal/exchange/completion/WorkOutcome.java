// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.completion;

/** How the work under a tick or a key has ended. */
public enum WorkOutcome {
    DONE,
    /** A step threw, even if an error handler then handled the exception, unless that let the route continue. */
    FAILED,
    /** The work did not throw, but its transaction rolled back or the route asked for that. */
    ROLLED_BACK
}
