// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts how often each thread holds each {@link java.util.concurrent.locks.Lock}, and checks periodically for owners
 * that have ended without unlocking. Thread-safe.
 */
public final class ThreadHolds {

    private static final Logger LOG = LoggerFactory.getLogger(ThreadHolds.class);

    private record Key(Thread thread, String resource) {}

    /** One lease and how often its thread has locked it. */
    record Hold(Lease lease, int count) {}

    private final Timers timers;
    private final Duration checkPeriod;
    private final Map<Key, Hold> holds = new ConcurrentHashMap<>();
    private final AtomicBoolean watching = new AtomicBoolean();

    public ThreadHolds(Timers timers, Duration checkPeriod) {
        this.timers = timers;
        this.checkPeriod = checkPeriod;
    }

    /** The current thread's hold, or null. */
    @Nullable
    Hold mine(String resource) {
        return holds.get(new Key(Thread.currentThread(), resource));
    }

    void set(String resource, Lease lease, int count) {
        Key key = new Key(Thread.currentThread(), resource);
        if (count == 0) {
            holds.remove(key);
        } else {
            holds.put(key, new Hold(lease, count));
            watch();
        }
    }

    /** One timer for all holds, so that a lock costs none of its own. */
    private void watch() {
        if (!watching.get() && watching.compareAndSet(false, true)) {
            timers.after(checkPeriod.toNanos(), this::checkOwners);
        }
    }

    private void checkOwners() {
        watching.set(false);
        holds.forEach((key, hold) -> {
            if (!key.thread().isAlive()) {
                holds.remove(key);
                abandon(key, hold.lease());
            }
        });
        if (!holds.isEmpty()) {
            watch();
        }
    }

    /** Does not release, because the thread's work may be half done, as after a crash. */
    private static void abandon(Key key, Lease lease) {
        if (lease.isValid()) {
            LOG.warn(
                    "Thread '{}' ended without unlocking {}. The engine no longer extends the lock; it is free in {} ms.",
                    key.thread().getName(),
                    Resource.lock(key.resource()),
                    lease.remaining().toMillis());
            lease.abandon();
        }
    }
}
