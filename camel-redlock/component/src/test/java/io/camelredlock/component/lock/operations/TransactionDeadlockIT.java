// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionStatus;

/**
 * {@code Lock.lock} and {@code Once} have no timeout that would end a deadlock with a transaction that keeps their
 * name. All shapes run at once, because each waits for half a minute.
 */
@Tag("slow")
final class TransactionDeadlockIT extends OneLockContext {

    private final DriverManagerDataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:deadlocks;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=3600000");
    private final JdbcTemplate sql = new JdbcTemplate(database);
    private final DataSourceTransactionManager manager = new DataSourceTransactionManager(database);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Future<Optional<Throwable>>> failing = new TreeMap<>();
    private final Map<String, Future<Optional<Throwable>>> passing = new TreeMap<>();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void aWaitThatMayBeADeadlockEndsAndAnyOtherGoesOn(RedisNodes nodes) throws Exception {
        locks.component().getConfiguration().setTimeout(1_000L);
        startRoutes(r -> r.from("direct:step").toD("redlock:${body}"));
        try (LockContext rival = new LockContext(nodes).start(TestRoutes.of(r -> {}))) {
            Lease busy = locks.keptByOther("busy");
            Lease brief = locks.keptByOther("brief");
            passing.put("busy", begin(() -> take(locks, "lock", "busy")));
            passing.put("brief", begin(() -> inTransaction(() -> take(locks, "lock", "brief"))));
            for (String way : List.of("lock", "once")) {
                waitForRow(way, rival);
                waitForWorker(way, way);
            }
            waitForWorker("step", "lock");
            takeInOppositeOrders(rival);
            await().during(Duration.ofSeconds(3))
                    .until(() -> !passing.get("brief").isDone());
            brief.release();

            await().atMost(Duration.ofSeconds(90))
                    .untilAsserted(() -> assertThat(failing)
                            .allSatisfy((name, end) -> assertThat(end).as(name).isDone()));
            busy.release();

            for (Future<Optional<Throwable>> end : failing.values()) {
                assertThat(end.get().orElseThrow()).isInstanceOfAny(LockTakenException.class, TimeoutException.class);
            }
            for (Future<Optional<Throwable>> end : passing.values()) {
                assertThat(end.get(1, TimeUnit.MINUTES)).isEmpty();
            }
        }
    }

    /** One transaction takes the name and then a row, and that of another member the row and then the name. */
    private void waitForRow(String way, LockContext rival) {
        String name = "row_" + way;
        sql.execute("create table " + name + "(n int); insert into " + name + " values (0)");
        Runnable update = () -> sql.update("update " + name + " set n = n + 1");
        CountDownLatch haveFirst = new CountDownLatch(2);
        passing.put(
                name,
                begin(() -> inTransaction(() -> {
                    take(rival, way, name);
                    meet(haveFirst);
                    update.run();
                })));
        failing.put(
                name,
                begin(() -> inTransaction(() -> {
                    update.run();
                    meet(haveFirst);
                    take(locks, way, name);
                })));
    }

    private void waitForWorker(String keeps, String asks) {
        String name = "worker-" + keeps;
        failing.put(
                name,
                begin(() -> inTransaction(() -> {
                    take(locks, keeps, name);
                    throw begin(() -> take(locks, asks, name)).get().orElseThrow();
                })));
    }

    private void takeInOppositeOrders(LockContext rival) {
        CountDownLatch haveFirst = new CountDownLatch(2);
        Future<Optional<Throwable>> one = takeBoth(locks, "left", "right", haveFirst);
        Future<Optional<Throwable>> other = takeBoth(rival, "right", "left", haveFirst);
        failing.put("orders", begin(() -> {
            Throwable failure =
                    one.get().isPresent() ? one.get().get() : other.get().orElseThrow();
            assertThat(failure).hasMessageContainingAll("left", "right");
            throw failure;
        }));
    }

    private Future<Optional<Throwable>> takeBoth(
            LockContext member, String first, String second, CountDownLatch haveFirst) {
        return begin(() -> inTransaction(() -> {
            take(member, "lock", first);
            meet(haveFirst);
            take(member, "lock", second);
        }));
    }

    private static void meet(CountDownLatch both) throws InterruptedException {
        both.countDown();
        both.await();
    }

    @SuppressWarnings("LockNotBeforeTry") // nothing runs under the lock
    private static void take(LockContext member, String way, String name) throws Exception {
        switch (way) {
            case "once" -> new Once(member.component().redlock(), "orders").run(name, (lease, signal) -> true);
            case "step" -> member.template().sendBody("direct:step", name);
            default -> {
                Lock lock = member.component().redlock().lock(name);
                lock.lock();
                lock.unlock();
            }
        }
    }

    private Future<Optional<Throwable>> begin(ThrowingCallable work) {
        return threads.submit(() -> Optional.ofNullable(catchThrowable(work)));
    }

    private void inTransaction(ThrowingCallable work) throws Throwable {
        TransactionStatus transaction = manager.getTransaction(null);
        try {
            work.call();
        } catch (Throwable failed) {
            manager.rollback(transaction);
            throw failed;
        }
        manager.commit(transaction);
    }
}
