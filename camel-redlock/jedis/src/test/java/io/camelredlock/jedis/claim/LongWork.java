// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.claim;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Work;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Work that ignores the loss of its lease, and runs on a thread of its own until the test ends it. */
public final class LongWork implements AutoCloseable {

    /** Runs the work under a lease. */
    interface Guard {
        void run(Work<Boolean> work) throws Exception;
    }

    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
    private final CompletableFuture<Lease> lease = new CompletableFuture<>();
    private final FutureTask<Boolean> call;
    private volatile boolean isOver;

    /** Returns when the work has begun. */
    LongWork(Guard guard) throws Exception {
        call = new FutureTask<>(() -> {
            guard.run((given, signal) -> {
                lease.complete(given);
                while (!isOver) {
                    steps.take().run();
                }
                return true;
            });
            return true;
        });
        Thread thread = new Thread(call, "long-work");
        thread.setDaemon(true);
        thread.start();
        await().until(() -> lease.isDone() || (call.isDone() && call.get()));
        assertThat(lease).as("the lease of the work").isDone();
    }

    public static LongWork under(Redlock engine, String lock) throws Exception {
        return new LongWork(work -> engine.use(engine.request(lock).timeout(PATIENCE), work));
    }

    public Lease lease() {
        return lease.join();
    }

    public void awaitLoss() {
        await().until(() -> !lease().isValid());
    }

    /** Runs the step on the thread of the work. */
    <T> T inside(Callable<T> step) throws Exception {
        FutureTask<T> task = new FutureTask<>(step);
        steps.add(task);
        return task.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Asserts that the waiter gets nothing for the whole time, and that the lease stays lost. */
    public void assertKeepsOut(Future<?> waiter, Duration time) {
        await().failFast("the waiter is done beside the work", waiter::isDone)
                .during(time)
                .atMost(time.plus(PATIENCE))
                .until(() -> true);
        assertThat(lease().isValid()).isFalse();
    }

    /** Ends the work, whose call must return. */
    public void succeed() {
        close();
        assertThat(call).succeedsWithin(PATIENCE);
    }

    /** Ends the work, whose caller must learn of the loss. */
    public void end() {
        close();
        assertThatThrownBy(() -> call.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS))
                .hasCauseInstanceOf(LeaseLostException.class);
    }

    @Override
    public void close() {
        steps.add(() -> isOver = true);
    }
}
