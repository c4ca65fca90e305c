// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one name that {@link Once#run} has taken, and has yet to mark or free. A transaction puts that off until
 * its end, and must meanwhile neither wait for such a key nor mark one that it has forgotten. Thread-safe.
 */
record UnmarkedRuns(Redlock redlock, String name) {

    /** Applications create a {@link Once} for each call, so all instances share this. */
    private static final Map<Key, Run> RUNS = new ConcurrentHashMap<>();

    private record Key(UnmarkedRuns scope, String key) {}

    /** {@code drop} frees the key and cancels its mark. It is null while the work runs. */
    private record Run(Thread thread, Lease lease, @Nullable Runnable drop) {}

    void begin(String key, Lease lease) {
        RUNS.put(new Key(this, key), new Run(Thread.currentThread(), lease, null));
    }

    void awaitCommit(String key, Lease lease, Runnable drop) {
        RUNS.put(new Key(this, key), new Run(Thread.currentThread(), lease, drop));
    }

    void end(String key, Lease lease) {
        RUNS.computeIfPresent(new Key(this, key), (_, run) -> run.lease().equals(lease) ? null : run);
    }

    boolean isOfThisThread(String key) {
        Run run = RUNS.get(new Key(this, key));
        return run != null && run.thread().equals(Thread.currentThread());
    }

    boolean awaitsOwnCommit(String key) {
        Run run = RUNS.get(new Key(this, key));
        return run != null && run.drop() != null && run.thread().equals(Thread.currentThread());
    }

    /** Drops a key whose mark awaits a commit, and returns whether there was one. */
    boolean forget(String key) {
        Run run = RUNS.get(new Key(this, key));
        Runnable drop = run == null ? null : run.drop();
        if (drop == null || !RUNS.remove(new Key(this, key), run)) {
            return false;
        }
        drop.run();
        return true;
    }

    void forgetAll() {
        RUNS.keySet().stream().filter(known -> equals(known.scope())).forEach(known -> forget(known.key()));
    }
}
