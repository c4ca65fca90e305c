// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.entries;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.ThreadLocks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;

/** Every way to enter a lock, or to work without asking for it. */
enum Entering {
    STEP,
    POLICY,
    USE,
    LOCK,
    /** The call that {@code @WithLock} makes. */
    METHOD,
    /** The work does not ask, and ends before the holder. A second member asks instead. */
    UNASKED_FIRST,
    /** The same, but the work ends after the holder. */
    UNASKED_LAST;

    boolean asks() {
        return this != UNASKED_FIRST && this != UNASKED_LAST;
    }

    boolean isCall() {
        return this == USE || this == LOCK || this == METHOD;
    }

    /** Runs the work under the lock, or throws. */
    void call(Redlock engine, String name, Duration timeout, Callable<?> work) throws Exception {
        LeaseRequest request = engine.request(name).timeout(timeout).autoExtend(true);
        switch (this) {
            case USE -> {
                if (engine.tryUse(request, (lease, signal) -> work.call()).isEmpty()) {
                    throw new TimeoutException(name + " is taken");
                }
            }
            case LOCK -> {
                Lock lock = engine.lock(name);
                if (!lock.tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new TimeoutException(name + " is taken");
                }
                try {
                    work.call();
                } finally {
                    lock.unlock();
                }
            }
            case METHOD -> {
                List<ThreadLocks.Entry> entries = engine.threadLocks().enter(request);
                try {
                    work.call();
                } finally {
                    entries.forEach(ThreadLocks.Entry::close);
                }
            }
            default -> throw new IllegalStateException(this + " is no call");
        }
    }
}
