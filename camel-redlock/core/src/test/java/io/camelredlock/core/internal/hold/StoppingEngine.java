// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.model.VirtualTime;
import io.camelredlock.core.spi.Environment;
import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** An engine in virtual time, for tests of its stop. The test advances that time only while all other threads wait. */
abstract class StoppingEngine {

    static final Duration TTL = RedlockOptions.defaults().ttl();
    static final Duration TIMEOUT = Duration.ofSeconds(45);
    static final Duration MOMENT = Duration.ofMillis(1);

    final VirtualTime time = new VirtualTime();
    final PromptNode node = new PromptNode();
    private final Semaphore looksAtClock = new Semaphore(0);
    final Redlock redlock = new Redlock(
            List.of(node),
            RedlockOptions.builder().takeover(Takeover.CLASSIC).build(),
            new Environment(new WatchedClock(), time, Runnable::run, new Random(1), () -> {}));
    final ThreadLocks locks = redlock.threadLocks();

    private final class WatchedClock implements Ticker {

        @Override
        public long nanos() {
            looksAtClock.release();
            return time.nanos();
        }

        @Override
        public long wallMillis() {
            return time.wallMillis();
        }
    }

    /** Starts the action on a new thread, and returns when that has ended or waits. */
    static <T> Future<T> elsewhere(Callable<T> action) {
        FutureTask<T> task = new FutureTask<>(action);
        Thread thread = new Thread(task, "worker");
        thread.setDaemon(true);
        thread.start();
        while (thread.getState() == Thread.State.RUNNABLE || thread.getState() == Thread.State.BLOCKED) {
            LockSupport.parkNanos(MOMENT.toNanos());
        }
        return task;
    }

    /** A stop reads the clock before each pause, so its second look shows that it has decided to go on waiting. */
    void assertStillWaits(Future<?> stop) throws InterruptedException {
        looksAtClock.drainPermits();
        assertThat(stop).isNotDone();
        assertThat(looksAtClock.tryAcquire(2, PATIENCE.toMillis(), TimeUnit.MILLISECONDS))
                .as("the stop still waits")
                .isTrue();
        assertThat(stop).isNotDone();
    }
}
