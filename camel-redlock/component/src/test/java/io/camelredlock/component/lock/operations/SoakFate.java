// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

/** The outcome of a completed exchange. */
enum SoakFate {
    /** The exchange worked under its lock and released it. */
    WELL,
    /** The exchange failed under its lock and released it. */
    FAILED,
    /** The exchange outlived its lock. */
    LOST,
    /** The exchange got no lock. */
    UNLOCKED,
    /** The exchange leaked its lock. */
    STILL_HELD
}
