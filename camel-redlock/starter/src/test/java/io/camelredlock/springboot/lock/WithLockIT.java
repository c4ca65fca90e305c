// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Tag("slow")
final class WithLockIT extends OneShop {

    @Override
    List<Class<?>> beans() {
        return List.of(Invoices.class, Audit.class);
    }

    /** Camel would drop this notifier if the annotated bean depended on Camel. */
    static class Audit extends EventNotifierSupport {

        private final Invoices invoices;
        private volatile long token;

        Audit(Invoices invoices) {
            this.invoices = invoices;
        }

        @Override
        public void notify(CamelEvent event) {
            if (event.getType() == CamelEvent.Type.CamelContextStarted) {
                token = invoices.save("audit");
            }
        }
    }

    @Test
    void theAnnotationMakesNoCycleOfBeans() {
        assertThat(shop.spring.getBean(Audit.class).token).isPositive();
    }

    interface Store<T> {
        @WithLock("order-#{#p0}")
        long save(T id);
    }

    static class Invoices implements Store<String> {
        @Override
        public long save(String id) {
            return CurrentLock.get().fencingToken();
        }
    }

    @Test
    void anInterfaceMayDeclareTheLockAndTokensRise() {
        Invoices invoices = shop.spring.getBean(Invoices.class);
        Store<String> store = invoices;

        assertThat(store.save(a)).isLessThan(invoices.save(a));
    }

    @Test
    void aTakenLockNamesItsHolderAndTheOtherNamesStayFree() throws Exception {
        assertThat(shop.other.acquire(shop.request(b))).isPresent();
        String holder = shop.other.options().memberId();

        assertThatThrownBy(() -> shop.orders.move(a, b, () -> shop.write(a)))
                .hasMessageContainingAll(b, holder)
                .isInstanceOfSatisfying(
                        LockTakenException.class,
                        taken -> assertThat(taken.holder()).contains(holder));
        assertThat(shop.rows(a)).isZero();
        shop.awaitFree(a);
    }

    @Test
    void severalNamesAddToTheLocksThatTheThreadHas() {
        shop.orders.locked(a, () -> {
            long token = CurrentLock.get().fencingToken();
            shop.orders.move(a, b, () -> {
                assertThat(CurrentLock.get().fencingToken("order-" + a)).isEqualTo(token);
                assertThat(shop.key(b)).isPresent();
                assertThatThrownBy(CurrentLock.get()::fencingToken).hasMessageContaining("fencingToken(name)");
            });
            assertThat(shop.key(b)).isEmpty();
            assertThat(CurrentLock.get().isLost()).isFalse();
        });
    }

    @Test
    void aBadNameIsRefusedWithItsMethod() {
        assertThatThrownBy(() -> shop.orders.locked(new Object(), () -> {}))
                .hasMessageContainingAll("Orders.locked", "#id");
    }

    @Test
    void theLockCoversTheOwnTransactionFromBeginToCommit() {
        assertLockCoversTransaction(shop);
    }

    @EnableTransactionManagement(order = 0)
    static class EarlyTransactions {}

    @Test
    void theLockCoversTheOwnTransactionForAnyOrderOfTheAdvice() {
        try (Shop early = new Shop(nodes, List.of(EarlyTransactions.class), "shop.transactions=false")) {
            assertLockCoversTransaction(early);
        }
    }

    private void assertLockCoversTransaction(Shop tested) {
        List<Boolean> held = new ArrayList<>();
        tested.manager.addListener(new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
                held.add(tested.key(a).isPresent());
            }

            @Override
            public void beforeCommit(TransactionExecution transaction) {
                held.add(tested.key(a).isPresent());
            }
        });
        tested.orders.change(a, () -> {});
        tested.manager.setTransactionExecutionListeners(new ArrayList<>());

        assertThat(held).containsExactly(true, true);
        assertThat(tested.key(a)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theNextHolderReadsWhatTheCallerHasCommitted(int count) {
        try (RedisNodes own = RedisNodes.start(count);
                Shop busy = new Shop(own, List.of())) {
            List<Integer> read = new CopyOnWriteArrayList<>();
            Runnable pay = () -> busy.inTransaction(() -> {
                busy.orders.locked(a, () -> read.add(busy.rows(a)));
                busy.write(a);
            });
            Stream.generate(() -> Shop.elsewhere(pay)).limit(40).toList().forEach(CompletableFuture::join);

            assertThat(read).hasSize(40).doesNotHaveDuplicates();
        }
    }

    @Test
    void oppositeOrdersEndByTimeoutAndRollback() {
        CyclicBarrier bothHoldOne = new CyclicBarrier(2);
        BiFunction<String, String, CompletableFuture<Void>> transaction =
                (first, second) -> Shop.elsewhere(() -> shop.inTransaction(() -> {
                    shop.orders.locked(first, () -> shop.write(a));
                    Shop.unchecked(bothHoldOne::await);
                    shop.orders.impatient(second, () -> {});
                }));

        assertThatThrownBy(CompletableFuture.allOf(transaction.apply(a, b), transaction.apply(b, a))::join)
                .hasCauseInstanceOf(LockTakenException.class);
        assertThat(shop.rows(a)).isLessThan(2);
        List.of(a, b).forEach(shop::awaitFree);
    }

    @Test
    void aLossRollsBackTheOwnTransaction() {
        assertRolledBack(() -> shop.orders.change(a, () -> {
            shop.write(a);
            shop.loseLocks();
            assertThat(CurrentLock.get().isLost()).isTrue();
        }));
    }

    @Test
    void aLossInBeforeCommitDoesToo() {
        assertRolledBack(() -> shop.orders.limited(
                a,
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        shop.write(a);
                        shop.loseLocks();
                    }
                })));
    }

    @Test
    void theCallersCommitChecksTheLockAfterTheCallbacksOfTheMethod() {
        TransactionSynchronization losing = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                shop.write(a);
                shop.loseLocks();
            }
        };

        assertRolledBack(() -> shop.inTransaction(
                () -> shop.orders.locked(a, () -> TransactionSynchronizationManager.registerSynchronization(losing))));
    }

    @Test
    void aLossAfterTheMethodRollsBackTheCaller() {
        assertRolledBack(() -> shop.inTransaction(() -> {
            shop.orders.locked(a, () -> shop.write(a));
            shop.loseLocks();
        }));
    }

    private void assertRolledBack(Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(LeaseLostException.class);
        assertThat(shop.rows(a)).isZero();
    }

    @Test
    void theLockEndsOneTtlAfterMaxHold() {
        assertThatThrownBy(() -> shop.orders.brief(a, () -> {
                    assertThat(nodes.get(0).pttl("redlock:order-" + a)).isLessThanOrEqualTo(2_000);
                    Shop.soon().until(CurrentLock.get()::isLost);
                }))
                .isInstanceOf(LeaseLostException.class)
                .hasMessageContaining("maxHold");
    }

    @Test
    void eachCallTakesAPermitAndReturnsItAtItsEnd() {
        shop.inTransaction(() -> IntStream.range(0, 3).forEach(i -> shop.orders.limited(a, () -> shop.write(a))));
        assertThat(shop.rows(a)).isEqualTo(3);

        shop.orders.limited(
                a,
                () -> shop.orders.limited(
                        a,
                        () -> assertThatThrownBy(() -> shop.orders.limited(a, () -> {}))
                                .isInstanceOf(LockTakenException.class)));
    }

    @Test
    void anAsyncMethodLocksOnItsOwnThreadUntilItsFutureEnds() throws Exception {
        Lease taken = shop.other.acquire(shop.request(a)).orElseThrow();
        CompletableFuture<CurrentLock> lock = new CompletableFuture<>();
        CompletableFuture<String> rest = new CompletableFuture<>();
        CompletableFuture<String> result = shop.orders.later(a, () -> {
            lock.complete(CurrentLock.get());
            return rest;
        });
        assertThat(lock).isNotDone();

        taken.release();
        lock.get();
        assertThatThrownBy(() -> shop.orders.impatient(a, () -> {})).isInstanceOf(LockTakenException.class);
        rest.complete("done");

        assertThat(result.get()).isEqualTo("done");
        assertThat(shop.key(a)).isEmpty();
    }

    @Test
    void operatorsAndMetersSeeTheLock() {
        RedlockAdmin admin = new RedlockAdmin(shop.spring.getBean(CamelContext.class), null, "a test");
        MeterRegistry meters = shop.spring.getBean(MeterRegistry.class);
        shop.orders.locked(a, () -> {
            assertThat(List.of(admin.overview(), admin.list(100)))
                    .allMatch(shown -> shown.toString().contains(a));
            assertThat(meters.get("redlock.leases").gauge().value()).isEqualTo(1);
        });
    }
}
