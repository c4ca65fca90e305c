// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.lock.BoxOffice.Sales;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The pool sets REPEATABLE READ, as MySQL does. A caller that has read before the lock then sells the last ticket
 * twice.
 */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RepeatableReadIT {

    private static final String WARNING = "whose isolation is REPEATABLE READ";

    private final BoxOffice office = new BoxOffice(pool -> pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ"));
    private PlatformTransactionManager manager;
    private Sales sales;
    private long id;

    @BeforeEach
    void open() {
        office.database.execute("create table if not exists ticket(concert bigint)");
        use(office.manager);
        id = office.newId();
    }

    @AfterAll
    void close() {
        office.close();
    }

    private void use(PlatformTransactionManager transactions) {
        manager = transactions;
        sales = office.newApplication(transactions);
    }

    private int tickets() {
        return office.database.queryForObject("select count(*) from ticket where concert = ?", Integer.class, id);
    }

    private void sellTheLastTicket() {
        if (tickets() == 0) {
            office.database.update("insert into ticket values (?)", id);
        }
    }

    private void sell() {
        sales.sell(id, this::sellTheLastTicket);
    }

    private void at(int isolation, Runnable work) {
        TransactionTemplate caller = new TransactionTemplate(manager);
        caller.setIsolationLevel(isolation);
        caller.executeWithoutResult(transaction -> work.run());
    }

    private void readWhileAnotherSells() {
        assertThat(tickets()).isZero();
        Shop.elsewhere(this::sell).join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jpa", "jdbc", "declared"})
    void eachMethodIsWarnedOfOnce(String kind, CapturedOutput log) {
        if (kind.equals("jdbc")) {
            use(new DataSourceTransactionManager(office.pool));
        }
        int isolation = kind.equals("declared")
                ? TransactionDefinition.ISOLATION_REPEATABLE_READ
                : TransactionDefinition.ISOLATION_DEFAULT;
        at(isolation, () -> sales.locked(id, () -> {}));
        at(isolation, () -> {
            readWhileAnotherSells();
            sell();
        });
        at(isolation, () -> sales.locked(id, () -> {}));

        assertThat(tickets()).isEqualTo(2);
        assertThat(log.getAll().lines().filter(line -> line.contains(WARNING)))
                .satisfiesExactly(
                        harmless -> assertThat(harmless).contains("Sales.locked"),
                        harmful ->
                                assertThat(harmful).contains("@WithLock on", "Sales.sell", "If the caller has read"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outside", "requiresNew", "readCommitted"})
    void eachCureSellsOneTicket(String cure, CapturedOutput log) {
        switch (cure) {
            case "outside" -> {
                at(TransactionDefinition.ISOLATION_DEFAULT, this::readWhileAnotherSells);
                sell();
            }
            case "requiresNew" ->
                at(TransactionDefinition.ISOLATION_DEFAULT, () -> {
                    readWhileAnotherSells();
                    sales.sellApart(id, this::sellTheLastTicket);
                });
            default ->
                at(TransactionDefinition.ISOLATION_READ_COMMITTED, () -> {
                    readWhileAnotherSells();
                    sell();
                });
        }
        assertThat(tickets()).isOne();
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void aReentryAPermitAndAnotherLevelNeedNoWarning(CapturedOutput log) {
        sales.sell(id, this::sell);
        at(TransactionDefinition.ISOLATION_DEFAULT, () -> sales.limited(id, () -> {}));
        at(TransactionDefinition.ISOLATION_SERIALIZABLE, this::sell);
        assertThat(log).doesNotContain(WARNING);
    }

    @Test
    void theCheckOpensNoConnection(CapturedOutput log) {
        Map<String, Object> late = Map.of("hibernate.connection.provider_disables_autocommit", true);
        try (EntityManagerFactory factory = BoxOffice.factory(office.pool, late)) {
            assertThatNoConnectionIsOpened(new JpaTransactionManager(factory));
        }
        assertThat(log).doesNotContain(WARNING);
        assertThatNoConnectionIsOpened(
                new DataSourceTransactionManager(new LazyConnectionDataSourceProxy(office.pool)));
    }

    private void assertThatNoConnectionIsOpened(PlatformTransactionManager lazy) {
        use(lazy);
        at(TransactionDefinition.ISOLATION_DEFAULT, () -> {
            sales.sell(id, () -> {});
            assertThat(office.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        });
    }
}
