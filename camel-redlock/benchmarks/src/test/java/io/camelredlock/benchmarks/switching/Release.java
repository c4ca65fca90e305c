// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

/** The releases of an application that switches to camel-redlock. */
enum Release {
    /** Has only the other library. */
    OLD,
    /** Has both, with the other library outside. */
    NESTED,
    /** Has only camel-redlock. */
    NEW
}
