// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static io.camelredlock.springboot.lock.Shop.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.integration.LeaseReport;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JDBC transaction pauses, because its member is cut off from Redis. The rival is not cut off. */
@Tag("slow")
@Tag("lengthy")
final class TransactionInDoubtIT {

    private final RedisNodes nodes = RedisNodes.start(1);
    private final FaultProxy link = nodes.get(0).newProxy();
    private final CompletableFuture<Thread> inDoubt = new CompletableFuture<>();
    private final Shop shop = new Shop(
            nodes,
            List.of(),
            "camel.cluster.redlock.nodes=" + link.address(),
            "camel.cluster.redlock.ttl=4s",
            "camel.main.shutdown-timeout=5",
            "spring.lifecycle.timeout-per-shutdown-phase=5s");

    @AfterEach
    void stop() {
        try (nodes) {
            link.heal();
            shop.close();
        }
    }

    private List<Lease> leases() {
        return shop.redlock.admin().leases().stream().map(LeaseReport::lease).toList();
    }

    /** Cuts the member off, and lets the calling work last until one of its leases is in doubt. */
    private void workIntoADoubt() {
        LeaseWatch all = LeaseWatch.ofAll(leases());
        link.cut();
        soon().until(all::isInDoubt);
        inDoubt.complete(Thread.currentThread());
    }

    private CompletableFuture<?> paused(Runnable work) {
        CompletableFuture<?> call = Shop.elsewhere(work);
        soon().until(() ->
                call.isDone() || (inDoubt.isDone() && inDoubt.join().getState() == Thread.State.TIMED_WAITING));
        assertThat(call).isNotDone();
        assertThat(shop.rows("a")).isZero();
        return call;
    }

    /**
     * With the way {@code own}, the method has a transaction of its own. The others leave the lock to their caller's.
     */
    private CompletableFuture<?> pausedBooking(String way) {
        return paused(() -> {
            if (way.equals("own")) {
                shop.orders.change("a", () -> {
                    shop.write("a");
                    workIntoADoubt();
                });
            } else {
                shop.inTransaction(() -> {
                    shop.under(way, "a", () -> shop.write("a"));
                    workIntoADoubt();
                });
            }
        });
    }

    private void reconnect() {
        link.reset();
        link.heal();
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "use", "once"})
    void itCommitsIfNobodyHasComeBetween(String way) {
        CompletableFuture<?> call = pausedBooking(way);

        reconnect();

        call.join();
        assertThat(shop.rows("a")).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "annotation", "lock"})
    void itRollsBackAfterARivalHasBooked(String way) throws Exception {
        CompletableFuture<?> call = pausedBooking(way);

        shop.other.use(shop.request("a").timeout(Duration.ofMinutes(1)), (_, _) -> {
            assertThat(shop.rows("a")).isZero();
            shop.write("a");
            return "booked";
        });
        reconnect();

        assertThatThrownBy(call::join).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(shop.rows("a")).as("the rival's booking").isOne();
    }

    /** The commit checks the locks in the order in which they were taken. */
    @Test
    void itRollsBackIfAnEarlierLockLapsesDuringThePause() {
        CompletableFuture<List<Lease>> others = new CompletableFuture<>();
        CompletableFuture<?> call = paused(() -> shop.inTransaction(() -> {
            shop.under("use", "b", () -> {});
            others.complete(leases());
            Shop.unchecked(() -> shop.redlock.use(shop.request("a"), (lease, _) -> {
                shop.write("a");
                others.join().forEach(other -> other.extend(Duration.ofSeconds(4)));
                return lease.extend(Duration.ofMillis(500));
            }));
            workIntoADoubt();
        }));

        soon().until(() -> LeaseWatch.of(others.join().getFirst()).isInDoubt());
        assertThat(others.join().getFirst().isValid())
                .as("a getter ends the doubt")
                .isFalse();
        reconnect();

        assertThatThrownBy(call::join).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(shop.rows("a")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void assertLockedPausesTheMethod(boolean hasPermit) {
        Runnable work = () -> {
            workIntoADoubt();
            CurrentLock.assertLocked();
            assertThat(CurrentLock.get().isLost()).isFalse();
            shop.write("a");
        };
        CompletableFuture<?> call =
                paused(hasPermit ? () -> shop.orders.limited("a", work) : () -> shop.orders.locked("a", work));

        reconnect();

        call.join();
        assertThat(shop.rows("a")).isOne();
    }

    @Test
    void aStopWaitsForTheProof() {
        CompletableFuture<?> call = pausedBooking("own");
        CompletableFuture<?> stop = Shop.elsewhere(shop.spring::close);
        soon().until(shop.spring::isClosed);

        reconnect();

        CompletableFuture.allOf(call, stop).join();
        assertThat(shop.rows("a")).isOne();
    }

    @Test
    void theTimeoutOfAStopRollsItBack() {
        CompletableFuture<?> call = pausedBooking("own");
        long began = System.nanoTime();

        shop.spring.close();

        assertThatThrownBy(call::join).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(System.nanoTime() - began).as("sooner than a doubt ends").isLessThan(TimeUnit.SECONDS.toNanos(25));
        assertThat(shop.rows("a")).isZero();
    }
}
