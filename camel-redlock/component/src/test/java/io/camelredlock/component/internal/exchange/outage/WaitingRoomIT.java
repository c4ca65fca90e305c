// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.internal.exchange.source.ExchangeOrigin;
import io.camelredlock.component.internal.exchange.source.HoldBackLimit;
import io.camelredlock.component.internal.exchange.source.TimeoutStart;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The room on real Redis, with timeouts that a test can wait for. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class WaitingRoomIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger held = new AtomicInteger();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger asking = new AtomicInteger();
    private final RedisNodes nodes = RedisNodes.start(1);
    private final ExchangeOrigin origin = new ExchangeOrigin("original", false, TimeoutStart.now(null), null);
    private Redlock redlock;
    private WaitingRoom room;

    @BeforeEach
    void connect() {
        connect(RedlockOptions.builder());
    }

    private void connect(RedlockOptionsBuilder options) {
        redlock = JedisRedlock.connect(
                JedisOptions.builder().nodes(nodes.addresses()).build(), options.build());
        room = WaitingRoom.on(redlock, timers, held);
        LockContext.awaitAllNodes(redlock);
    }

    @AfterEach
    void close() {
        timers.shutdownNow();
        redlock.close();
        nodes.close();
    }

    @Test
    void aWaitForAnotherHolderEndsWithItsTimeoutWhileRedisIsWell() throws Exception {
        assertThat(redlock.acquire(redlock.request("a").autoExtend(true))).isPresent();

        assertThat(enter("a").get()).isEmpty();
        assertThat(asked).hasValue(1);
    }

    @Test
    void theTimeoutPausesDuringAnOutageAndThenRunsOn() throws Exception {
        redlock.close();
        connect(RedlockOptions.builder().ttl(Duration.ofSeconds(20))); // the holder must outlast the outage
        assertThat(redlock.acquire(redlock.request("a").autoExtend(true))).isPresent();
        hang();
        CompletableFuture<Optional<Lease>> waiter = enter("a");
        await().until(() -> asked.get() > 2);

        assertThat(waiter).isNotDone();
        nodes.get(0).thaw();

        assertThat(waiter.get()).isEmpty();
        assertThat(held).hasValue(0);
    }

    @Test
    void thousandsWaitOutsideTheEngineAndAllGetTheirLocks() {
        hang();
        List<CompletableFuture<Void>> all = IntStream.range(0, 4_000)
                .mapToObj(key -> enter("key-" + key, Duration.ofSeconds(30))
                        .thenAccept(lease -> lease.orElseThrow().releaseAsync()))
                .toList();
        await().until(() -> held.get() == all.size());

        assertThat(asking).hasValueLessThanOrEqualTo(WaitingRoom.BATCH);
        nodes.get(0).thaw();

        assertThat(all).allSatisfy(one -> assertThat(one).succeedsWithin(PATIENCE));
        assertThat(held).hasValue(0);
    }

    @Test
    void theBacklogOfOneLockMayTakeLongerThanTheTimeout() {
        hang();
        Executor afterWork = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
        List<CompletableFuture<Void>> all = IntStream.range(0, 100)
                .mapToObj(number -> enter("a", Duration.ofSeconds(3))
                        .thenAcceptAsync(lease -> lease.orElseThrow().releaseAsync(), afterWork))
                .toList();
        await().until(() -> held.get() == all.size());

        nodes.get(0).thaw();

        assertThat(all).allSatisfy(one -> assertThat(one).succeedsWithin(PATIENCE));
    }

    /** The first requests time out during the outage, and more waiters arrive while the backlog passes. */
    @Test
    void theWaitersOfOneLockKeepTheirOrder() {
        List<Integer> served = new CopyOnWriteArrayList<>();
        IntConsumer arrive =
                number -> assertThat(enter("a", Duration.ofSeconds(3)).thenAccept(lease -> {
                            served.add(number);
                            lease.orElseThrow().releaseAsync();
                        }))
                        .isNotCompletedExceptionally();
        nodes.get(0).freeze();
        IntStream.range(0, 400).forEach(arrive);
        await().until(() -> held.get() == 400 && asked.get() > 400);

        nodes.get(0).thaw();
        await().until(() -> !served.isEmpty());
        IntStream.range(400, 600).forEach(arrive);

        await().until(() -> served.size() == 600);
        assertThat(served).isSorted();
    }

    @Test
    void aWaiterWhoseRequestReachesTheEngineLateIsNotOvertaken() {
        CompletableFuture<?> sent = new CompletableFuture<>();
        hang();
        CompletableFuture<Optional<Lease>> first =
                enter("a", PATIENCE, request -> sent.thenCompose(now -> redlock.acquireAsync(request)));
        CompletableFuture<Optional<Lease>> second = enter("a", PATIENCE);

        nodes.get(0).thaw();
        await().until(() -> second.isDone() || asked.get() > 1);
        assertThat(second).isNotDone();
        sent.complete(null);

        first.join().orElseThrow().close();
        assertThat(second.join()).isPresent();
    }

    @Test
    void aWaitThatEveryAcquisitionHasIsSatOut() throws Exception {
        redlock.close();
        nodes.recover();
        connect(RedlockOptions.builder().takeover(Takeover.STRICT).ttl(Duration.ofSeconds(3)));

        assertThat(enter("a").get()).isPresent();
    }

    @Test
    void aNameThatRedisRefusesFailsAfterItsTimeout() {
        nodes.get(0).command("LPUSH", "redlock:a", "no lock");

        assertThat(enter("a"))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(QuorumUnreachableException.class);
    }

    @Test
    void thePartsOfAnExchangeShareTheHour() {
        List.of(origin.countWait(), origin.countWait())
                .forEach(sideBySide -> sideBySide.accept(
                        HoldBackLimit.HOUR.time().minus(TIMEOUT).toNanos()));
        hang();
        assertThat(origin.restOf(HoldBackLimit.HOUR, HoldBackLimit.HOUR).time()).isEqualTo(TIMEOUT);

        assertThat(enter("a")).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("one hour");

        asked.set(0);
        assertThat(enter("b")).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("after 0 ms");
        assertThat(asked).hasValue(0);
    }

    @Test
    void aClosedEngineEmptiesTheRoom() {
        hang();
        List<CompletableFuture<Optional<Lease>>> all =
                IntStream.range(0, 200).mapToObj(key -> enter("key-" + key)).toList();
        await().until(() -> held.get() == all.size());

        redlock.close();
        timers.shutdown();

        await().until(() -> held.get() == 0 && all.stream().allMatch(CompletableFuture::isCompletedExceptionally));
    }

    private void hang() {
        nodes.get(0).freeze();
        redlock.inspectAsync("any");
        await().until(() -> !redlock.hasQuorum());
    }

    private CompletableFuture<Optional<Lease>> enter(String name) {
        return enter(name, TIMEOUT);
    }

    private CompletableFuture<Optional<Lease>> enter(String name, Duration timeout) {
        return enter(name, timeout, this::ask);
    }

    private CompletableFuture<Optional<Lease>> enter(
            String name, Duration timeout, Function<LeaseRequest, CompletableFuture<Optional<Lease>>> engine) {
        return room.enter(
                new RepeatableAcquisition(redlock.request(name).timeout(timeout), true, engine),
                origin.restOf(HoldBackLimit.HOUR, HoldBackLimit.HOUR),
                origin.countWait(),
                now -> false,
                now -> false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the room handles the failure
    private CompletableFuture<Optional<Lease>> ask(LeaseRequest request) {
        asked.incrementAndGet();
        asking.incrementAndGet();
        CompletableFuture<Optional<Lease>> acquiring = redlock.acquireAsync(request);
        acquiring.whenComplete((lease, failure) -> asking.decrementAndGet());
        return acquiring;
    }
}
