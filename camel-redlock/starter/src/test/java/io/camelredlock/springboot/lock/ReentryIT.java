// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.ThreadLocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Crosses all the ways in which one thread can take a lock twice. */
@Tag("slow")
final class ReentryIT extends OneShop {

    private static final List<String> CALLS = List.of("annotation", "use", "lock");
    private static final List<String> ALL = List.of("annotation", "use", "lock", "step");

    static Stream<Arguments> nested() {
        return Stream.concat(ALL.stream(), Stream.of("policy"))
                .flatMap(outer -> CALLS.stream().map(inner -> Arguments.of(outer, inner)));
    }

    static Stream<Arguments> inARow() {
        return Stream.of("annotation", "step")
                .flatMap(first ->
                        ALL.stream().flatMap(second -> ALL.stream().map(third -> Arguments.of(first, second, third))));
    }

    static List<String> calls() {
        return CALLS;
    }

    @ParameterizedTest
    @MethodSource("nested")
    void anInnerCallReentersAndTheLeaseEndsWithTheOuter(String outer, String inner) {
        Runnable nested = () -> shop.under(outer, a, () -> {
            String lease = shop.key(a).orElseThrow();
            shop.under(inner, a, () -> shop.write(a));
            assertThat(shop.key(a)).contains(lease);
        });

        nested.run();
        shop.awaitFree(a);
        shop.inTransaction(() -> {
            nested.run();
            assertThat(shop.key(a)).isPresent();
        });

        assertThat(shop.rows(a)).isEqualTo(2);
        shop.awaitFree(a);
    }

    @ParameterizedTest
    @MethodSource("inARow")
    void aTransactionSharesTheLockThatItKeeps(String first, String second, String third) {
        List<String> leases = new ArrayList<>();
        Runnable note = () -> leases.add(shop.key(a).orElseThrow());
        shop.inTransaction(() -> {
            List.of(first, second).forEach(way -> shop.under(way, a, note));
            shop.under(third, a, () -> shop.under("annotation", a, note));
            note.run();
        });

        assertThat(leases).hasSize(4).containsOnly(leases.get(0));
        shop.awaitFree(a);
    }

    @ParameterizedTest
    @ValueSource(strings = {"annotation", "use", "step"})
    void theLastEntryMayBeTheInnerOne(String outer) {
        Lock lock = shop.redlock.lock("order-" + a);
        shop.under(outer, a, lock::lock);
        assertThat(shop.other.tryAcquire("order-" + a)).isEmpty();

        lock.unlock();
        shop.awaitFree(a);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aStepInsideARunningCallWaitsAndFreesNothing(String outer) {
        Runnable nested = () -> shop.under(outer, a, () -> assertStepIsRefused(a));

        nested.run();
        shop.inTransaction(() -> {
            shop.under("step", a, () -> {});
            nested.run();
            assertThat(shop.key(a)).isPresent();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"annotation", "step", "early"})
    void noStepFreesTheLockOfAMethodBeforeTheCommit(String outer) throws Exception {
        assertThat(shop.other.acquire(shop.request(b))).isPresent();
        shop.inTransaction(() -> {
            shop.under(outer, a, () -> shop.orders.locked(a, () -> {}));
            assertStepIsRefused(b);
            assertThat(shop.key(a)).isPresent();
        });
        shop.awaitFree(a);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallWaitsForAnExchangeThatHasLeftWithTheKeptLock(boolean commitsFirst) {
        CompletableFuture<?> mayEnd = new CompletableFuture<>();
        shop.inTransaction(() -> {
            shop.orders.locked(a, () -> {});
            shop.under("queue", a, mayEnd::join);
            assertMethodIsRefused();
            if (!commitsFirst) {
                mayEnd.complete(null);
                shop.orders.locked(a, () -> {});
            }
        });
        assertThat(shop.key(a).isPresent()).isEqualTo(commitsFirst);
        mayEnd.complete(null);
        shop.awaitFree(a);
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy"})
    void aMethodBehindAQueueWaitsUntilTheSenderHasFinished(String holder) {
        CompletableFuture<?> refused = new CompletableFuture<>();
        Runnable queued = () -> {
            assertMethodIsRefused();
            refused.complete(null);
            shop.orders.locked(a, () -> shop.write(a));
        };
        Runnable afterwards = () -> {
            Shop.soon().until(refused::isDone);
            assertThat(shop.rows(a)).isZero();
        };

        shop.routes.sendBodyAndHeaders("direct:beside-" + holder, queued, Map.of("id", a, "afterwards", afterwards));

        Shop.soon().until(() -> shop.rows(a) == 1);
        shop.awaitFree(a);
    }

    @Test
    void aSlowAfterCommitNeverFreesAStepsLockThatAMethodHasEntered() {
        shop.inTransaction(() -> {
            shop.under("step", a, () -> {});
            shop.orders.locked(a, () -> {});
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    Shop.soon()
                            .during(Duration.ofMillis(1_400))
                            .until(() -> shop.key(a).isPresent());
                }
            });
        });
        shop.awaitFree(a);
    }

    @Test
    void parallelPartsTakeTurnsUnderTheLockOfTheirOriginal() {
        CompletableFuture<LockTakenException> refusal = new CompletableFuture<>();
        shop.under("parts", a, () -> {
            try {
                shop.orders.impatient(a, () -> {
                    shop.write(a);
                    Shop.soon().until(refusal::isDone);
                });
            } catch (LockTakenException taken) {
                refusal.complete(taken);
            }
        });
        assertThat(shop.rows(a)).isOne();

        shop.under("parts", a, () -> shop.orders.locked(a, () -> shop.write(b)));
        assertThat(shop.rows(b)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"annotation", "use", "lock", "step"})
    void neitherAnotherThreadNorTryAcquireReenters(String outer) {
        shop.under(outer, a, () -> {
            Shop.elsewhere(this::assertMethodIsRefused).join();
            assertThat(shop.redlock.tryAcquire("order-" + a)).isEmpty();
        });
    }

    @Test
    void acquiredLeasesAndPermitsAreNeverReentered() throws Exception {
        assertThat(shop.other.acquire(shop.request(a + "#2").autoExtend(true))).isPresent();

        shop.under("acquire", a, this::assertMethodIsRefused);
        shop.orders.limited(a, this::assertMethodIsRefused);
        shop.under("permit", a, this::assertMethodIsRefused);
    }

    @Test
    void aTickIsNeverReentered() {
        shop.under("tick", a, () -> {
            assertMethodIsRefused();
            shop.write(a);
        });
        assertThat(shop.rows(a)).isOne();
    }

    @Test
    void aLossDoesNotAbortACallThatHasReturned() {
        CompletableFuture<?> inner = new CompletableFuture<>();
        CompletableFuture<?> outer = new CompletableFuture<>();
        assertThatThrownBy(() -> shop.redlock.use(shop.request(a), (lease, signal) -> {
                    shop.redlock.use(shop.request(a), (same, innerSignal) -> {
                        innerSignal.onAbort(() -> inner.complete(null));
                        return true;
                    });
                    signal.onAbort(() -> outer.complete(null)); // The listeners of a lease run in order.
                    shop.loseLocks();
                    return true;
                }))
                .isInstanceOf(LeaseLostException.class);

        Shop.soon().until(() -> outer.isDone() && shop.redlock.hasQuorum());
        assertThat(inner).isNotDone();
    }

    @Test
    void theWaitForALoanCountsTowardsTheTimeout() throws Exception {
        List<Duration> leftForRedis = new ArrayList<>();
        try (Redlock engine = Shop.connect(nodes.addresses())) {
            Shop.soon().until(engine::hasQuorum);
            assertThat(shop.other.acquire(shop.request(b).autoExtend(true))).isPresent();
            engine.threadLocks().attach(new BusyHost(leftForRedis));
            LeaseRequest request = shop.request(b).timeout(Duration.ofMillis(200));

            assertThat(engine.tryUse(request, (lease, signal) -> true)).isEmpty();
            assertThatThrownBy(() -> engine.threadLocks().enter(request)).isInstanceOf(LockTakenException.class);
        }
        assertThat(leftForRedis).hasSize(2).containsOnly(Duration.ofMillis(1));
    }

    /** Waits in vain for a lock that it has lent. The engine shows it each request that then goes to Redis. */
    private record BusyHost(List<Duration> leftForRedis) implements ThreadLocks.Host {

        @Override
        public boolean isInTransaction() {
            return false;
        }

        @Override
        public Optional<ThreadLocks.Loan> lend(LeaseRequest request) {
            return new CompletableFuture<Optional<ThreadLocks.Loan>>()
                    .completeOnTimeout(Optional.empty(), request.timeout().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }

        @Override
        public boolean holds(LeaseRequest request) {
            leftForRedis.add(request.timeout());
            return false;
        }
    }

    private void assertMethodIsRefused() {
        assertThatThrownBy(() -> shop.orders.impatient(a, () -> {})).isInstanceOf(LockTakenException.class);
    }

    private void assertStepIsRefused(String id) {
        assertThatThrownBy(() -> shop.under("step", id, () -> {}))
                .hasRootCauseInstanceOf(LockNotAcquiredException.class);
    }
}
