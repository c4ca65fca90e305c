// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

/** How long an exchange holds a lock. The constants are spelled as in a URI. */
public enum RedlockScope {
    /** Until a step releases it or the exchange completes. */
    exchange,
    /** Until a step releases it or maxHold ends it, even if the exchange has completed. */
    manual
}
