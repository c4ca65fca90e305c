// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.clients;

import java.time.Duration;

/** A client of Redis that the benchmarks compare with others. */
public interface LockClient extends Contestant {

    /** The period of {@link #hold}. */
    Duration EXTEND_PERIOD = Duration.ofSeconds(3);

    /** Waits for a lock that another process may hold, and returns the action that releases it. */
    Runnable lock(String name) throws InterruptedException;

    /** Acquires a lock and extends it every three seconds until the client closes. */
    void hold(String name) throws InterruptedException;
}
