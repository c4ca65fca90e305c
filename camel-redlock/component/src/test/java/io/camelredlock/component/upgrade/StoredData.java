// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.upgrade;

/** Related kinds of data on Redis. The constructor adds their routes, and Camel runs before either method is called. */
interface StoredData {

    void write() throws Exception;

    /** Prints a verdict on each kind. */
    void read() throws Exception;
}
