// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A method with {@code skipIfTaken} is skipped if somebody else holds its lock, and for no other reason. */
@Tag("slow")
final class SkipIfTakenIT extends OneShop {

    /** With a timeout of an hour, a call that waited for a holder would hang its test. */
    static class Reminders {

        @WithLock(value = "order-#{#id}", skipIfTaken = true, timeout = "1h")
        void send(String id, Runnable work) {
            work.run();
        }

        @WithLock(value = "order-#{#id}", skipIfTaken = true, timeout = "500ms")
        void sendSoon(String id, Runnable work) {
            work.run();
        }

        @WithLock(value = "order-#{#id}", skipIfTaken = true, timeout = "1h", permits = 2)
        void sendFew(String id, Runnable work) {
            work.run();
        }
    }

    @Override
    List<Class<?>> beans() {
        return List.of(Reminders.class);
    }

    private Reminders reminders() {
        return shop.spring.getBean(Reminders.class);
    }

    @Test
    void aTakenLockSkipsTheCallAtOnce() throws Exception {
        try (Lease _ = shop.other.acquire(shop.request(a).autoExtend(true)).orElseThrow()) {
            reminders().send(a, () -> shop.write(a));
            assertThat(shop.rows(a)).isZero();
        }
        shop.awaitFree(a);

        reminders().send(a, () -> shop.write(a));
        assertThat(shop.rows(a)).isOne();
    }

    @Test
    void theHoldersThreadEntersAndAnotherThreadSkips() {
        shop.orders.locked(a, () -> {
            reminders().send(a, () -> shop.write(a));
            Shop.elsewhere(() -> reminders().send(a, () -> shop.write(b))).join();
        });

        assertThat(List.of(shop.rows(a), shop.rows(b))).containsExactly(1, 0);
    }

    @Test
    void aCallSkipsOnlyIfAllPermitsAreTaken() {
        reminders()
                .sendFew(
                        a,
                        () -> reminders().sendFew(a, () -> {
                            shop.write(a);
                            reminders().sendFew(a, () -> shop.write(b));
                        }));

        assertThat(List.of(shop.rows(a), shop.rows(b))).containsExactly(1, 0);
    }

    @Test
    void theRefusalOfAnInnerLockReachesTheCaller() throws Exception {
        try (Lease _ = shop.other.acquire(shop.request(b).autoExtend(true)).orElseThrow()) {
            assertThatThrownBy(() -> reminders().send(a, () -> shop.orders.impatient(b, () -> {})))
                    .isInstanceOf(LockTakenException.class)
                    .hasMessageContaining(b);
        }
    }

    /** Only without a roll call does the wait after a restart outlast the short timeout. */
    @Test
    @Tag("lengthy")
    void anOutageAndATakeoverWaitDelayACallOrFailIt() {
        try (RedisNodes own = RedisNodes.start(1);
                Shop restarted = new Shop(own, beans(), "camel.cluster.redlock.takeover=guarded")) {
            Reminders reminders = restarted.spring.getBean(Reminders.class);
            own.get(0).kill();
            List<CompletableFuture<Void>> patient = List.of(
                    Shop.elsewhere(() -> reminders.send(a, () -> restarted.write(a))),
                    Shop.elsewhere(() -> reminders.sendFew(b, () -> restarted.write(b))));
            assertThatThrownBy(() -> reminders.sendSoon("soon", () -> {}))
                    .isInstanceOf(QuorumUnreachableException.class);
            assertThat(patient).noneMatch(CompletableFuture::isDone);

            own.get(0).restartEmpty();
            Shop.soon()
                    .until(() -> restarted.redlock.hasQuorum()
                            && restarted.redlock.takeoverDelay().isPresent());
            assertThatThrownBy(() -> reminders.sendSoon("soon", () -> {})).isInstanceOf(TakeoverPendingException.class);

            assertThat(patient).allSatisfy(call -> assertThat(call).succeedsWithin(PATIENCE));
            assertThat(List.of(restarted.rows(a), restarted.rows(b))).containsExactly(1, 1);
        }
    }
}
