// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.lease;

import static io.camelredlock.core.harness.Samples.LONG;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Callers that compete for a lock, give up or are closed, on real nodes with default options. */
@Tag("slow")
class ContendersIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(3);

    private static final int TICKS = Integer.getInteger("redlock.ticks", LONG ? 3_000 : 200);

    @RegisterExtension
    final Engines engines = new Engines();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    private Redlock engine(String addresses) {
        return engines.connected(addresses, RedlockOptions.builder());
    }

    @ParameterizedTest(name = "{0} members, a node is down: {1}")
    @CsvSource({"2, false", "3, false", "8, false", "2, true", "8, true"})
    void oneOfTheMembersThatTryAtTheSameMomentGetsEachTick(int count, boolean isNodeDown, RedisNodes nodes)
            throws Exception {
        List<Redlock> members = IntStream.range(0, count)
                .mapToObj(i -> engine(nodes.addresses()))
                .toList();
        if (isNodeDown) {
            nodes.get(2).kill();
            members.forEach(member -> await().until(() -> !member.nodes().get(2).isWell()));
        }
        List<Integer> winners = new ArrayList<>();

        for (int tick = 0; tick < TICKS; tick++) {
            winners.add(winners(members, "tick-" + tick));
        }

        assertThat(Collections.frequency(winners, 0)).as("lost ticks").isZero();
        assertThat(winners).containsOnly(1);
    }

    @Test
    void oneOfTheCallersOfAMemberThatTryAtTheSameMomentGetsTheLock(RedisNodes nodes) throws Exception {
        List<Redlock> callers = Collections.nCopies(6, engine(nodes.addresses()));

        for (int round = 0; round < 3_000; round++) {
            assertThat(winners(callers, "order-" + round))
                    .as("winners of round %d", round)
                    .isOne();
        }
    }

    private int winners(List<Redlock> members, String name) throws InterruptedException, ExecutionException {
        CyclicBarrier start = new CyclicBarrier(members.size());
        List<Callable<Boolean>> attempts = new ArrayList<>();
        members.forEach(member -> attempts.add(() -> {
            start.await();
            return member.tryAcquire(name).isPresent();
        }));
        int winners = 0;
        for (Future<Boolean> attempt : threads.invokeAll(attempts)) {
            winners += attempt.get() ? 1 : 0;
        }
        return winners;
    }

    @Test
    void anAcquisitionThatIsInterruptedAmidItsAttemptHasNoKeysWhenItReturns(RedisNodes nodes) {
        NodeLinks links = nodes.links();
        Redlock redlock = engine(links.addresses());
        links.delay(Duration.ofMillis(50));

        Thread.currentThread().interrupt();
        Throwable thrown = catchThrowable(() -> redlock.acquire(redlock.request("orders")));

        assertThat(thrown).isInstanceOf(InterruptedException.class);
        assertThat(redlock.tryAcquire("orders")).isPresent();
    }

    @Test
    void closingEndsEveryWaiterOfACrowd(RedisNodes nodes) {
        Engines.hold(engine(nodes.addresses()), "orders");
        for (int round = 0; round < 3; round++) { // The order in which the engine cancels its waiters is random.
            Redlock redlock = engine(nodes.addresses());
            List<CompletableFuture<Optional<Lease>>> crowd = IntStream.range(0, 3_000)
                    .mapToObj(i ->
                            redlock.acquireAsync(redlock.request("orders").timeout(Duration.ofHours(1)), Runnable::run))
                    .toList();
            assertThat(redlock.waiters()).isEqualTo(crowd.size());

            redlock.close();

            await().until(() -> crowd.stream().allMatch(CompletableFuture::isDone));
            assertThat(crowd)
                    .allSatisfy(waiter ->
                            assertThat(catchThrowable(waiter::join)).hasCauseInstanceOf(RedlockClosedException.class));
        }
    }
}
