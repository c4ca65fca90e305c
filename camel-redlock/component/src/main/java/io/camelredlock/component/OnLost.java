// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

/** How an exchange handles a lost lock. The constants are spelled as in a URI. */
public enum OnLost {
    /** The next step fails with a LeaseLostException. */
    fail,
    /** The exchange continues. The route can check the lease itself. */
    ignore
}
