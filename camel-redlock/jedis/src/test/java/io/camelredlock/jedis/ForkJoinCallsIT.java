// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls that wait on a thread of a fork-join pool, as they do inside {@code CompletableFuture.runAsync}. */
final class ForkJoinCallsIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    @RegisterExtension
    final Engines engines = new Engines();

    private final Set<Thread> inCall = ConcurrentHashMap.newKeySet();
    private Redlock engine;

    @BeforeEach
    void connect(RedisNodes nodes) {
        engine = engines.connected(nodes.addresses(), RedlockOptions.builder());
    }

    @ParameterizedTest
    @ValueSource(strings = {"use", "lock", "acquire", "tryAcquire", "permit", "once"})
    void noTaskRunsInsideTheCallOfAnother(String way) {
        // A task that a thread of the pool submits lies in that thread's own queue, where a wait would find it.
        CompletableFuture<List<CompletableFuture<Boolean>>> submitted =
                CompletableFuture.supplyAsync(() -> IntStream.range(0, 20)
                        .mapToObj(task -> submit(ForkJoinPool.commonPool(), () -> callsAlone(way, task)))
                        .toList());

        await().until(() -> submitted.isDone() && submitted.join().stream().allMatch(CompletableFuture::isDone));
        assertThat(submitted.join()).extracting(CompletableFuture::join).containsOnly(true);
    }

    @Test
    void aWaiterLeavesThePoolToTheHolder() throws Exception {
        try (ForkJoinPool pool = new ForkJoinPool(1)) {
            CompletableFuture<String> waiter = engine.use(engine.request("account"), (lease, signal) -> {
                CompletableFuture<String> queued = submit(pool, this::book);
                await().until(() -> engine.waiters() == 1);
                await().until(submit(pool, () -> "a part of the holder's work")::isDone);
                return queued;
            });

            await().until(waiter::isDone);
            assertThat(waiter).isCompletedWithValue("booked");
        }
    }

    @Test
    void aCallWaitsAlsoIfThePoolHasNoSpareThread() throws Exception {
        try (ForkJoinPool full = new ForkJoinPool(
                1, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, false, 1, 1, 1, null, 1, TimeUnit.MINUTES)) {
            CompletableFuture<String> waiter = engine.use(engine.request("account"), (lease, signal) -> {
                CompletableFuture<String> queued = submit(full, this::book);
                await().until(() -> engine.waiters() == 1 || queued.isDone());
                return queued;
            });

            await().until(waiter::isDone);
            assertThat(waiter).isCompletedWithValue("booked");
        }
    }

    private String book() throws Exception {
        return engine.use(engine.request("account"), (lease, signal) -> "booked");
    }

    /** Returns false if this task has begun on a thread that was inside a call. */
    private boolean callsAlone(String way, int task) throws Exception {
        if (!inCall.add(Thread.currentThread())) {
            return false;
        }
        try {
            call(way, task);
            return true;
        } finally {
            inCall.remove(Thread.currentThread());
        }
    }

    private void call(String way, int task) throws Exception {
        switch (way) {
            case "use" -> book();
            case "lock" -> {
                Lock lock = engine.lock("account");
                lock.lock();
                try {
                    book();
                } finally {
                    lock.unlock();
                }
            }
            case "acquire" -> engine.acquire(engine.request("account")).ifPresent(Lease::close);
            case "tryAcquire" -> engine.tryAcquire("account-" + task).ifPresent(Lease::close);
            case "permit" ->
                new Permits(engine, 2).acquire(engine.request("partner")).ifPresent(Lease::close);
            default -> new Once(engine, "deposits").run("deposit-" + task, (lease, signal) -> true);
        }
    }

    private static <T> CompletableFuture<T> submit(Executor pool, Callable<T> task) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return task.call();
                    } catch (Exception failed) {
                        throw new CompletionException(failed);
                    }
                },
                pool);
    }
}
