// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@link Permits} in plain Java: two engines with default options on one Redis. */
@Tag("thorough")
final class PermitsIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final Duration LONG = PATIENCE.multipliedBy(2);

    private final String name = UUID.randomUUID().toString();
    private final AtomicInteger rounds = new AtomicInteger();
    private Redlock redlock;
    private Redlock other;

    @BeforeEach
    void connect(RedisNodes nodes) {
        redlock = connect(nodes.addresses(), new Metrics() {
            @Override
            public void round(Verb verb, Result result, long nanos) {
                rounds.addAndGet(verb == Verb.RELEASE || verb == Verb.EXTEND ? 0 : 1);
            }
        });
        other = connect(nodes.addresses(), Metrics.NONE);
        LockContext.awaitAllNodes(redlock);
        LockContext.awaitAllNodes(other);
    }

    private static Redlock connect(String nodes, Metrics metrics) {
        return JedisRedlock.connect(
                JedisOptions.builder().nodes(nodes).build(),
                RedlockOptions.builder().build(),
                Thread::new,
                Runnable::run,
                metrics);
    }

    @AfterEach
    void close() {
        redlock.close();
        other.close();
    }

    @Test
    void theSampleOfTheManualHoldsAPermitWhileItWorks() throws Exception {
        AtomicInteger held = new AtomicInteger();
        Consumer<Lease> work = permit -> held.set(permit.isValid() ? redlock.leases() : 0);

        Permits permits = new Permits(redlock, 5);

        try (Lease permit =
                permits.acquire(redlock.request("partner").autoExtend(true)).orElseThrow()) {
            work.accept(permit);
        }

        assertThat(held).hasValue(1);
        assertThat(redlock.leases()).isZero();
    }

    @Test
    void anUncontendedPermitTakesOneRound() throws Exception {
        Permits permits = new Permits(redlock, 5);

        List<Lease> held = all(ask(permits, redlock, LONG, 5));
        assertThat(rounds).hasValue(5);
        held.forEach(Lease::release);
        for (int again = 0; again < 20; again++) {
            permits.acquire(request(redlock, LONG)).orElseThrow().release();
        }

        assertThat(rounds).hasValue(25);
    }

    @Test
    void callersThatTryOnceGetEveryFreePermit() throws Exception {
        all(ask(new Permits(other, 2), other, LONG, 2));

        // Separate instances know nothing of each other, like separate members.
        List<CompletableFuture<Optional<Lease>>> tries = Stream.generate(() -> new Permits(redlock, 8))
                .limit(6)
                .map(permits -> permits.acquireAsync(request(redlock, Duration.ZERO), Runnable::run))
                .toList();

        assertThat(all(tries)).hasSize(6);
        assertThat(new Permits(redlock, 8).acquire(request(redlock, Duration.ZERO)))
                .isEmpty();
    }

    @Test
    void membersThatDisagreeAdmitTheLargerNumber() throws Exception {
        Permits three = new Permits(other, 3);
        Permits five = new Permits(redlock, 5);
        List<Lease> old = all(ask(three, other, LONG, 3));
        all(ask(five, redlock, LONG, 2));

        assertThat(five.acquire(request(redlock, Duration.ZERO))).isEmpty();
        assertThat(three.acquire(request(other, Duration.ofMillis(50)))).isEmpty();
        assertThat(other.tryAcquire(name))
                .as("a member that still uses a plain lock")
                .isEmpty();

        old.forEach(Lease::release);
        assertThat(all(ask(five, redlock, LONG, 3))).hasSize(3);
    }

    @Test
    void waitersSendNothingAndAreWokenInOrder() {
        List<Lease> taken = all(ask(new Permits(other, 2), other, LONG, 2));
        Permits permits = new Permits(redlock, 2);
        List<CompletableFuture<Optional<Lease>>> head = ask(permits, redlock, LONG, 1);
        soon().until(() -> redlock.waiters() == 2);
        List<CompletableFuture<Optional<Lease>>> waiters = ask(permits, redlock, LONG, 50);

        // Polling would send a round per permit every 200 ms or so.
        soon().during(Duration.ofSeconds(1)).until(() -> rounds.getAndSet(0) == 0);
        assertThat(redlock.waiters()).isEqualTo(2);
        taken.get(0).release();

        Lease permit = all(head).get(0);
        for (CompletableFuture<Optional<Lease>> next : waiters) {
            assertThat(next).isNotDone();
            permit.release();
            permit = all(List.of(next)).get(0);
        }
        soon().until(() -> redlock.waiters() == 0);
    }

    @Test
    void callersThatGiveUpLeaveNothingBehind() throws Exception {
        List<Lease> taken = all(ask(new Permits(other, 2), other, LONG, 2));
        Permits permits = new Permits(redlock, 2);
        List<CompletableFuture<Optional<Lease>>> waiters = ask(permits, redlock, LONG, 5);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> permits.acquire(request(redlock, LONG))).isInstanceOf(InterruptedException.class);

        taken.forEach(Lease::releaseAsync);
        waiters.forEach(waiter -> {
            if (!waiter.cancel(true)) {
                waiter.join().ifPresent(Lease::release);
            }
        });

        soon().until(() -> redlock.waiters() == 0 && redlock.leases() == 0);
        assertThat(all(ask(new Permits(other, 2), other, Duration.ofSeconds(5), 2)))
                .hasSize(2);
    }

    @Test
    void closingTheEngineFailsItsWaiters() {
        all(ask(new Permits(other, 2), other, LONG, 2));
        List<CompletableFuture<Optional<Lease>>> waiters = ask(new Permits(redlock, 2), redlock, LONG, 3);

        redlock.close();

        assertThat(waiters)
                .allSatisfy(waiter -> assertThat(waiter)
                        .failsWithin(LONG)
                        .withThrowableThat()
                        .withCauseInstanceOf(RedlockClosedException.class));
    }

    @Test
    void anOutageIsNotReportedAsTakenPermits() {
        try (Redlock cutOff = connect(DeadNodes.dead(0), Metrics.NONE)) {
            assertThatThrownBy(() -> new Permits(cutOff, 2).acquire(request(cutOff, Duration.ofMillis(50))))
                    .isInstanceOf(QuorumUnreachableException.class);
        }
    }

    private LeaseRequest request(Redlock engine, Duration timeout) {
        return engine.request(name).autoExtend(true).timeout(timeout);
    }

    private List<CompletableFuture<Optional<Lease>>> ask(
            Permits permits, Redlock engine, Duration timeout, int callers) {
        return Stream.generate(() -> permits.acquireAsync(request(engine, timeout), Runnable::run))
                .limit(callers)
                .toList();
    }

    private static List<Lease> all(List<CompletableFuture<Optional<Lease>>> calls) {
        soon().until(() -> calls.stream().allMatch(CompletableFuture::isDone));
        return calls.stream().map(call -> call.join().orElseThrow()).toList();
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(2));
    }
}
