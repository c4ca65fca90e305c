// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Narayana;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceConfiguration;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What it costs that a caller's transaction keeps the locks of its calls. */
@Isolated
@Tag("camel-contract")
class KeptLocksIT extends OneLockContext {

    private final String name = UUID.randomUUID().toString();
    private final DriverManagerDataSource database = new DriverManagerDataSource("jdbc:h2:mem:");
    private final TransactionTemplate service = new TransactionTemplate(new DataSourceTransactionManager(database));
    private final List<Lease> leases = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() throws Exception {
        locks.component().getConfiguration().setNodeTimeout(2_000L);
        startRoutes(r -> {
            r.from("direct:plain").toD("redlock:${body}").to("direct:work");
            r.from("direct:spaced").toD("redlock:${body}?minHold=200ms").to("direct:work");
            r.from("direct:alert")
                    .toD("redlock:${body}?operation=tryAcquire&failIfNotAcquired=false&minHold=1m")
                    .filter(r.header(RedlockConstants.ACQUIRED))
                    .to("direct:work");
            r.from("direct:work")
                    .process(exchange -> leases.add(exchange.getProperty(RedlockConstants.LEASE, Lease.class)));
        });
    }

    @Test
    void minHoldRefusesLaterAttemptsOfTheSameTransaction() {
        service.executeWithoutResult(transaction -> call("alert", "alert", "alert"));

        assertThat(leases).hasSize(1);
    }

    @Test
    void minHoldAlsoCountsOnABorrowedLock() {
        service.executeWithoutResult(transaction -> call("plain", "alert", "alert"));

        assertThat(leases).hasSize(2).containsOnly(leases.get(0)).allMatch(Lease::isValid);
    }

    @Test
    void minHoldSpacesTheCallsAndTheLockLastsUntilTheCommit() {
        service.executeWithoutResult(transaction -> {
            long began = System.nanoTime();
            call("spaced", "spaced", "spaced");

            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(390));
            assertThat(leases).hasSize(3).containsOnly(leases.get(0));
            await().during(Duration.ofMillis(400)).until(leases.get(2)::isValid);
        });
        locks.awaitFree(name);
    }

    @Test
    void aReadOnlyTransactionKeepsItsLockToo() {
        service.setReadOnly(true);

        service.executeWithoutResult(transaction -> {
            call("plain");
            assertThat(leases).last().matches(Lease::isValid);
        });
    }

    @Test
    void aLockOutlastsAfterCommitAndCallsThereReenterIt() {
        assertLockOutlastsAfterCommit();
    }

    @Test
    @Tag("slow")
    void aLockOutlastsAfterCommitOfAJpaTransaction() {
        try (EntityManagerFactory hibernate = new PersistenceConfiguration("kept")
                .property("jakarta.persistence.nonJtaDataSource", database)
                .property("hibernate.type.json_format_mapper", "jaxb") // The Jackson of the Kafka broker is too old.
                .createEntityManagerFactory()) {
            service.setTransactionManager(new JpaTransactionManager(hibernate));
            assertLockOutlastsAfterCommit();
        }
    }

    private void assertLockOutlastsAfterCommit() {
        List<Boolean> valid = new ArrayList<>();
        service.executeWithoutResult(transaction -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    valid.add(leases.get(0).isValid());
                    call("plain");
                    valid.add(leases.get(1).isValid());
                    locks.template().sendBody("direct:plain", name + "-new");
                    valid.add(leases.get(2).isValid());
                }

                @Override
                public void afterCompletion(int status) {
                    valid.add(leases.get(0).isValid());
                }
            });
            call("plain");
        });

        assertThat(valid).containsExactly(true, true, true, false);
        assertThat(leases).noneMatch(Lease::isValid);
        assertThat(leases.get(1)).isSameAs(leases.get(0));
    }

    @Test
    void aSlowAfterCommitKeepsTheLock() {
        afterCommit(
                () -> call("plain"),
                () -> await().during(Duration.ofMillis(1_400)).until(leases.get(0)::isValid));

        locks.awaitFree(name);
    }

    private void afterCommit(Runnable work, Runnable callback) {
        service.executeWithoutResult(transaction -> {
            work.run();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    callback.run();
                }
            });
        });
    }

    @Test
    void aLockOutlastsSpringsAfterCommitWithinAJtaTransaction() throws Exception {
        TransactionManager jta = Narayana.manager();
        jta.begin();
        try {
            new TransactionTemplate(new JtaTransactionManager(jta)).executeWithoutResult(transaction -> {
                DataSourceUtils.getConnection(database); // stays bound to the thread, as in a local transaction
                call("plain");
            });

            assertThat(leases).singleElement().matches(Lease::isValid);
        } finally {
            jta.commit();
        }
        locks.awaitFree(name);
    }

    @Test
    @Tag("slow")
    void aLargeTransactionWaitsForEachBatchOfReleases(RedisNodes nodes) throws Exception {
        Thread importer = new Thread(() -> service.executeWithoutResult(transaction -> {
            var sender = locks.template();
            IntStream.range(0, 1_050).forEach(order -> sender.sendBody("direct:plain", name + order));
            nodes.forEach(RedisNode::freeze);
        }));
        importer.start();
        try {
            await().atMost(PATIENCE.multipliedBy(2))
                    .until(() -> ended() >= 100 && importer.getState() != Thread.State.RUNNABLE);
            assertThat(ended()).isEqualTo(100);
        } finally {
            nodes.forEach(RedisNode::thaw);
        }
        importer.join();

        assertThat(ended()).isEqualTo(1_050);
    }

    private long ended() {
        return leases.stream().filter(lease -> !lease.isValid()).count();
    }

    private void call(String... routes) {
        for (String route : routes) {
            locks.template().sendBody("direct:" + route, name);
        }
    }
}
