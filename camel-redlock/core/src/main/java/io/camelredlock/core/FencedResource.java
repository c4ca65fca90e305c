// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import java.util.concurrent.Callable;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Protects a resource of this process from stale holders. It remembers the highest fencing token and rejects work with
 * a lower one.
 *
 * <p>Work runs one at a time, so older work never overlaps newer work. A resource that several processes use must
 * compare the tokens itself, where it stores its data. Thread-safe.
 */
public final class FencedResource {

    private final String name;
    private final Lock turn = new ReentrantLock();

    private volatile long highest;

    /** Creates a guard that accepts any first token. The name appears in exceptions. */
    public FencedResource(String name) {
        this(name, 0);
    }

    /** Creates a guard that continues after a restart with the saved {@link #highest} token. */
    public FencedResource(String name, long highest) {
        this.name = name;
        this.highest = highest;
    }

    /** Returns the highest token so far; 0 before the first. */
    public long highest() {
        return highest;
    }

    /**
     * Runs the work on this thread unless a newer holder has used the resource.
     *
     * @param fencingToken the token of the lease that the work runs under
     * @return the result of the work
     * @throws StaleFencingTokenException if the guard has seen a higher token; the work has not started
     * @throws Exception if the work throws; the guard still remembers the token
     */
    public <T> T run(long fencingToken, Callable<T> work) throws Exception {
        turn.lock();
        try {
            if (fencingToken < highest) {
                throw new StaleFencingTokenException(name, fencingToken);
            }
            highest = fencingToken;
            return work.call();
        } finally {
            turn.unlock();
        }
    }

    @Override
    public String toString() {
        return "FencedResource " + name + ", highest token " + highest;
    }
}
