// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

/** A client of Redis that the benchmarks compare with others. */
interface LockClient extends Contestant {

    /** Waits for a lock that another process may hold, and returns the action that releases it. */
    Runnable lock(String name) throws InterruptedException;

    /** Acquires a lock and extends it every three seconds until the client closes. */
    void hold(String name) throws InterruptedException;
}
