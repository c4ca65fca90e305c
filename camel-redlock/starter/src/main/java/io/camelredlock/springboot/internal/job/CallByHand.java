// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.internal.job;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.integration.ThreadLocks;
import java.util.List;

/**
 * The lock of a call of a job's method by the application's own code. Such a call is no tick, and leaves no mark. It
 * holds the job's lock as a method with {@code @WithLock} would, so that it never runs beside a tick.
 */
record CallByHand(List<ThreadLocks.Entry> entries) implements AutoCloseable {

    static final CallByHand UNLOCKED = new CallByHand(List.of());

    /** @throws LockTakenException if another run keeps the lock for the whole timeout */
    static CallByHand lock(Redlock engine, JobMethodSettings job) {
        CallByHand call = new CallByHand(enter(engine, job));
        try {
            call.entries.forEach(entry -> engine.threadLocks().keepForTransaction(entry, _ -> {}));
            return call;
        } catch (RuntimeException | Error failure) {
            call.close();
            throw failure;
        }
    }

    private static List<ThreadLocks.Entry> enter(Redlock engine, JobMethodSettings job) {
        LeaseRequest request = engine.request(job.name()).autoExtend(true).maxHold(job.maxHold());
        boolean hasDefaultTimeout = request.timeout().equals(RedlockOptions.DEFAULT_TIMEOUT);
        try {
            return hasDefaultTimeout
                    ? engine.threadLocks().enterPatiently(request)
                    : engine.threadLocks().enter(request);
        } catch (LockTakenException taken) {
            if (hasDefaultTimeout) {
                taken.markDefaultTimeout();
            }
            throw taken;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "The thread was interrupted while its call of " + job + " waited for the job's lock.", interrupted);
        }
    }

    @Override
    public void close() {
        entries.forEach(ThreadLocks.Entry::close);
    }
}
