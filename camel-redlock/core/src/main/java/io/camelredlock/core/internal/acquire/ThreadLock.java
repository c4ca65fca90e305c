// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;

/**
 * A resource as a re-entrant {@link Lock}. Re-entry keeps the lease and its fencing token (S-F4).
 *
 * <p>After a loss, the owner's next {@code lock} or {@code unlock} throws {@link LeaseLostException}, because the
 * interface has no other way to report it.
 */
public final class ThreadLock implements Lock {

    private final Redlock redlock;
    private final Function<LeaseRequest, Optional<Lease>> once;
    private final String resource;
    private final ThreadHolds holds;

    /** {@code once} tries once, whether or not the thread is interrupted. */
    public ThreadLock(
            Redlock redlock, Function<LeaseRequest, Optional<Lease>> once, String resource, ThreadHolds holds) {
        this.redlock = redlock;
        this.once = once;
        this.resource = Resource.lock(resource).name();
        this.holds = holds;
    }

    @Override
    public void lock() {
        boolean interrupted = false;
        while (true) {
            try {
                lockInterruptibly();
                break;
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        while (!tryLock(LeaseRequest.FOREVER)) {
            Thread.onSpinWait(); // only after a hundred years: this method must not return without the lock
        }
    }

    @Override
    public boolean tryLock() {
        return isReentered() || keep(once.apply(request(Duration.ZERO)));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return tryLock(Duration.ofMillis(Math.min(unit.toMillis(Math.max(0, time)), LeaseRequest.FOREVER.toMillis())));
    }

    private boolean tryLock(Duration timeout) throws InterruptedException {
        return isReentered() || keep(redlock.acquire(request(timeout)));
    }

    private LeaseRequest request(Duration timeout) {
        return redlock.request(resource)
                .timeout(timeout)
                .retryCount(RedlockOptions.UNLIMITED)
                .autoExtend(true);
    }

    private boolean isReentered() {
        ThreadHolds.Hold mine = holds.mine(resource);
        if (mine == null) {
            return false;
        }
        mine.lease().loss().ifPresent(loss -> {
            throw new LeaseLostException(mine.lease().resources(), loss);
        });
        holds.set(resource, mine.lease(), mine.count() + 1);
        return true;
    }

    private boolean keep(Optional<Lease> acquired) {
        acquired.ifPresent(lease -> holds.set(resource, lease, 1));
        return acquired.isPresent();
    }

    @Override
    public void unlock() {
        ThreadHolds.Hold mine = holds.mine(resource);
        if (mine == null) {
            throw new IllegalMonitorStateException(Resource.lock(resource) + " is not locked by this thread");
        }
        holds.set(resource, mine.lease(), mine.count() - 1);
        if (mine.count() > 1) {
            return;
        }
        Optional<Loss> loss = mine.lease().loss();
        mine.lease().close();
        loss.ifPresent(why -> {
            throw new LeaseLostException(mine.lease().resources(), why);
        });
    }

    /** Not supported: a condition would have to wait on all nodes at once. */
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a redlock has no conditions");
    }
}
