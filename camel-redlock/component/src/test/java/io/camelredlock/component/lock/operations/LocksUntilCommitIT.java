// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.Narayana;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.testkit.RedisNodes;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.seda.SedaComponent;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionStatus;

/** Two members deposit to one account in transactions. However they lock, no deposit may overwrite another. */
@Tag("camel-contract")
final class LocksUntilCommitIT extends OneLockContext {

    private final String account = "account-" + UUID.randomUUID();
    private final String journal = "journal-" + UUID.randomUUID();
    private final DriverManagerDataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + account + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=60000");
    private final JdbcTemplate sql = new JdbcTemplate(database);
    private final DataSourceTransactionManager manager = new DataSourceTransactionManager(database);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger reads = new AtomicInteger();
    private final List<Lease> leases = new CopyOnWriteArrayList<>();

    private final String savings = account + "-savings";
    private final List<String> transfers =
            List.of(account + "," + journal, journal + "," + savings, savings + "," + savings + "2");

    private LockContext rival;
    private volatile @Nullable Long tokenHeader;
    private volatile Runnable work = this::deposit;

    @BeforeEach
    void createAccount(RedisNodes nodes) {
        sql.execute("create table account(balance int); insert into account values (0)");
        rival = new LockContext(nodes);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        rival.close();
        sql.execute("shutdown");
    }

    private void start(LockContext... members) throws Exception {
        for (LockContext member : members) {
            member.context.getRegistry().bind("required", new SpringTransactionPolicy(manager));
            member.context.getRegistry().bind("jta", Narayana.manager());
            member.context.getComponent("seda", SedaComponent.class).setDefaultPollTimeout(10);
            member.start(TestRoutes.of(this::routes));
        }
    }

    private void routes(RouteBuilder r) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("${header.name}");
        policy.setSeparator(",");
        String step = "redlock:accounts?separator=,&lockName=${header.name}";
        r.from("direct:step").to(step, "direct:work");
        r.from("direct:policy").policy(policy).to("direct:work");
        r.from("direct:part").split(r.constant("1")).to("direct:step");
        r.from("direct:shared-part").split(r.constant("1")).shareUnitOfWork().to("direct:policy");
        r.from("direct:sender").to("direct:step", "seda:note?waitForTaskToComplete=Never");
        r.from("seda:note").log("noted");
        r.from("direct:released-in-queue").to("direct:step", "seda:release?waitForTaskToComplete=Never");
        r.from("seda:release").to(step + "&operation=release");
        r.from("direct:threads").to("direct:step").threads(1).log("elsewhere");
        r.from("direct:step-around-use").to(step).split(r.constant("1,2")).process(part -> run(locks, "use", account));
        r.from("direct:steps").to("direct:step", step + "&operation=extend", step + "&operation=release");
        r.from("direct:steps-around-queue")
                .to("direct:step", "seda:note?waitForTaskToComplete=Never", step + "&operation=release");
        r.from("direct:blocks")
                .loop(3)
                .process(round -> round.getMessage()
                        .setHeader("name", transfers.get(round.getProperty(Exchange.LOOP_INDEX, Integer.class))))
                .to("direct:policy");
        r.from("direct:key")
                .idempotentConsumer(r.header("name"), new RedlockIdempotentRepository("deposits"))
                .to("direct:work");
        r.from("direct:minHold").to(step + "&minHold=50ms", "direct:work");
        r.from("direct:transacted").transacted("required").to("direct:step");
        r.from("direct:around").to(step, "direct:transaction");
        r.from("direct:transaction").transacted("required").to("direct:work");
        r.from("direct:ignoring").to(step + "&onLost=ignore", "direct:work");
        r.from("direct:work").process(exchange -> {
            leases.add(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
            tokenHeader = exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, Long.class);
            work.run();
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "step",
                "policy",
                "part",
                "shared-part",
                "sender",
                "released-in-queue",
                "threads",
                "minHold",
                "use",
                "lock"
            })
    void aLockOutlastsTheWaitForASecondOneAndFurtherCalls(String way) throws Exception {
        start(locks, rival);
        Lease taken = locks.heldByOther(journal);
        Future<?> first = threads.submit(() -> inTransaction(() -> {
            run(locks, way, account);
            run(locks, "step", journal);
            return run(locks, way, account);
        }));
        await().until(() -> reads.get() == 1 && isWaiting(locks, journal));

        Future<?> second = threads.submit(() -> inTransaction(() -> run(rival, "step", account)));
        await().until(() -> reads.get() > 1 || isWaiting(rival, account));
        taken.release();

        first.get();
        second.get();
        assertThat(balance()).isEqualTo(4);
        locks.awaitFree(account);
    }

    /** A call that waited for an earlier one of its own transaction would outlast the test. */
    @ParameterizedTest
    @ValueSource(strings = {"step", "use", "step-around-use", "sender"})
    void theWaysToLockFollowEachOtherWithoutAWait(String first) throws Exception {
        locks.component().getConfiguration().setTimeout(3_600_000L);
        start(locks);

        inTransaction(() -> {
            for (String way : List.of(first, "use", "use", "step-around-use", "lock", "policy", "use", "part")) {
                run(locks, way, account);
            }
            return true;
        });

        assertThat(leases).containsOnly(leases.get(0));
        locks.awaitFree(account);
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "use"})
    void aTransactionAddsToTheNamesThatItKeeps(String way) throws Exception {
        start(locks);
        inTransaction(() -> {
            run(locks, way, account, journal);
            Lease first = leases.get(0);
            run(locks, way, journal, savings);
            run(locks, "step", account, savings);
            assertThat(first.isValid()).isTrue();
            assertThat(List.of(account, journal, savings)).allMatch(locks::isHeld);
            return true;
        });

        assertThat(balance()).isEqualTo(3);
        List.of(account, journal, savings).forEach(locks::awaitFree);
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "steps", "steps-around-queue", "policy", "part", "use"})
    void eachCallOfABatchSeesItsOwnNamesAndTheirTokens(String way) throws Exception {
        start(locks);

        inTransaction(() -> {
            run(locks, way, account, journal);
            run(locks, way, journal, savings);
            run(locks, way, account, savings);
            return run(locks, way, journal);
        });

        long ofJournal = leases.get(0).fencingToken(journal);
        assertThat(leases.get(1).resources()).containsExactlyInAnyOrder(journal, savings);
        assertThat(leases.get(1).fencingToken(journal)).isEqualTo(ofJournal);
        assertThat(leases.get(2).fencingToken(account)).isEqualTo(leases.get(0).fencingToken(account));
        assertThat(leases.get(2).fencingToken(savings)).isEqualTo(leases.get(1).fencingToken(savings));
        assertThat(leases.get(3).fencingToken()).isEqualTo(ofJournal);
        assertThat(tokenHeader).isEqualTo(way.equals("use") ? null : ofJournal);
        List.of(account, journal, savings).forEach(locks::awaitFree);
    }

    @Test
    void aBlockLeavesAllItsLeasesToTheTransaction() throws Exception {
        start(locks);

        inTransaction(() -> run(locks, "blocks", account));

        assertThat(balance()).isEqualTo(3);
        List.of(account, journal, savings).forEach(locks::awaitFree);
    }

    @Test
    void workHearsOfTheLossOfANameThatAnEarlierCallHasTaken() throws Exception {
        start(locks);
        Redlock engine = locks.component().redlock();

        assertThatThrownBy(() -> inTransaction(() -> {
                    run(locks, "use", account, journal);
                    return engine.use(engine.request(journal, savings), (lease, signal) -> {
                        locks.lose(leases.get(0));
                        assertThat(lease.isValid()).isFalse();
                        assertThat(signal.isAborted()).isTrue();
                        return true;
                    });
                }))
                .isInstanceOf(LeaseLostException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "part", "use", "lock", "once"})
    void aLossAfterTheWorkRollsTheTransactionBack(String way) throws Exception {
        start(locks);

        assertThatThrownBy(() -> inTransaction(() -> {
                    run(locks, way, account);
                    loseAll();
                    return true;
                }))
                .isInstanceOf(LeaseLostException.class);

        assertThat(reads).hasValue(1);
        assertThat(balance()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"transacted", "around"})
    void aLossInTheLastStepOfATransactedRouteRollsItBack(String route) throws Exception {
        start(locks);
        work = () -> {
            deposit();
            loseAll();
        };

        Exchange sent = locks.send("direct:" + route, Map.of("name", account));

        assertThat(sent.getException(LeaseLostException.class)).isNotNull();
        assertThat(balance()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "use"})
    void aLossRollsAJtaTransactionBack(String way) throws Exception {
        start(locks);
        TransactionManager jta = Narayana.manager();
        jta.begin();
        try {
            run(locks, way, account);
            loseAll();
        } finally {
            assertThatThrownBy(jta::commit).isInstanceOf(RollbackException.class);
        }
    }

    @Test
    void aRouteThatIgnoresLossesStillCommits() throws Exception {
        start(locks);

        inTransaction(() -> {
            run(locks, "ignoring", account);
            loseAll();
            return true;
        });

        assertThat(balance()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "once"})
    void oppositeOrdersFailWithBothNames(String way) throws Exception {
        List.of(locks, rival)
                .forEach(member -> member.component().getConfiguration().setTimeout(2_000L));
        start(locks, rival);
        work = () -> {};
        CyclicBarrier haveFirstLock = new CyclicBarrier(2);
        List<Future<@Nullable Throwable>> ends = new ArrayList<>();
        for (LockContext member : List.of(locks, rival)) {
            List<String> order = member.equals(locks) ? List.of(account, journal) : List.of(journal, account);
            ends.add(threads.submit(() -> catchThrowable(() -> inTransaction(() -> {
                run(member, way, order.get(0));
                haveFirstLock.await();
                return run(member, way, order.get(1));
            }))));
        }

        assertThat(ends)
                .map(Future::get)
                .filteredOn(failure -> failure != null)
                .isNotEmpty()
                .allSatisfy(failure -> assertThat(failure).hasMessageContainingAll(account, journal, "same order"));
    }

    @Test
    void aRollbackFreesTheKeyOfOnceAndADuplicateInTheTransactionIsSkipped() throws Exception {
        start(locks);

        assertThatThrownBy(() -> inTransaction(() -> {
                    run(locks, "once", account);
                    throw new IllegalStateException("on purpose");
                }))
                .hasMessage("on purpose");
        inTransaction(() -> {
            run(locks, "once", account);
            return run(locks, "once", account);
        });
        run(locks, "once", account);

        assertThat(reads).hasValue(2);
        assertThat(balance()).isEqualTo(1);
    }

    @Test
    @Timeout(60)
    void aKeyIsDoneForTheTransactionThatHasRunIt() throws Exception {
        start(locks);

        inTransaction(() -> {
            run(locks, "once", account);
            assertThat(once(locks).isDone(account)).isTrue();
            assertThat(threads.submit(() -> once(locks).isDone(account)).get()).isFalse();
            assertThat(once(locks).begin(account)).isEmpty();
            return run(locks, "key", account);
        });

        assertThat(reads).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCommitDoesNotMarkAForgottenKey(boolean clears) throws Exception {
        start(locks);

        inTransaction(() -> {
            for (int round = 0; round < 2; round++) {
                run(locks, "once", account);
                if (clears) {
                    once(locks).clear();
                } else {
                    assertThat(once(locks).forget(account)).isTrue();
                }
            }
            return true;
        });
        run(locks, "once", account);

        assertThat(reads).hasValue(3);
    }

    private static Once once(LockContext member) {
        return new Once(member.component().redlock(), "deposits");
    }

    /** Does the work under the names in one of the ways to lock, or throws. */
    private boolean run(LockContext member, String way, String... names) throws Exception {
        Redlock engine = member.component().redlock();
        switch (way) {
            case "use" -> engine.use(engine.request(names), (lease, signal) -> workUnder(lease));
            case "once" -> once(member).run(names[0], (lease, signal) -> workUnder(lease));
            case "lock" -> {
                Lock lock = engine.lock(names[0]);
                lock.lock();
                try {
                    work.run();
                } finally {
                    lock.unlock();
                }
            }
            default -> {
                Exchange sent = member.send("direct:" + way, Map.of("name", String.join(",", names)));
                if (sent.isFailed()) {
                    throw sent.getException();
                }
            }
        }
        return true;
    }

    private boolean workUnder(Lease lease) {
        leases.add(lease);
        work.run();
        return true;
    }

    private void deposit() {
        int balance = balance();
        reads.incrementAndGet();
        sql.update("update account set balance = ?", balance + 1);
    }

    private int balance() {
        return Optional.ofNullable(sql.queryForObject("select balance from account", Integer.class))
                .orElseThrow();
    }

    private static boolean isWaiting(LockContext member, String name) {
        return member.component().redlock().waiters() > 0 && member.isHeld(name);
    }

    private void loseAll() {
        Redlock engine = locks.component().redlock();
        engine.admin().leases().forEach(held -> {
            held.resources().forEach(engine::forceRelease);
            held.lease().extendAsync(Duration.ofSeconds(3));
            await().until(() -> !held.lease().isValid());
        });
    }

    private boolean inTransaction(Callable<Boolean> service) throws Exception {
        TransactionStatus transaction = manager.getTransaction(null);
        try {
            service.call();
        } catch (Exception | AssertionError failed) {
            manager.rollback(transaction);
            throw failed;
        }
        manager.commit(transaction);
        return true;
    }
}
