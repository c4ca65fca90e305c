// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.LeaseLostException;
import io.camelredlock.springboot.lock.BoxOffice.Concert;
import io.camelredlock.springboot.lock.BoxOffice.Sales;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** JPA sends its writes within the commit. A lock that is lost meanwhile rolls them back. */
@Tag("slow")
@Tag("camel-contract")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LossDuringFlushIT {

    private final BoxOffice office = new BoxOffice();
    private final Sales sales = office.newApplication();
    private final Shop shop = new Shop(office.nodes, List.of());
    private long id;

    @BeforeEach
    void open() {
        BoxOffice.until(() -> office.redlock.hasQuorum() && shop.redlock.hasQuorum());
        id = office.newConcert();
    }

    @AfterAll
    void close() {
        try (office) {
            shop.close();
        }
    }

    private void sell() {
        sales.sell(id, () -> office.find(id).sell());
    }

    /** Makes the sale's update wait for a row lock, and ends all leases while it does. */
    private CompletableFuture<?> loseTheLockDuringTheFlushOf(Runnable sale) throws SQLException {
        try (Connection report = office.pool.getConnection();
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            statement.execute("select * from concert where id = " + id + " for update");
            CompletableFuture<?> call = Shop.elsewhere(sale);
            BoxOffice.until(() -> !office.database
                    .queryForList("select 1 from information_schema.sessions where blocker_id is not null")
                    .isEmpty());
            Shop.loseLocks(office.redlock);
            shop.loseLocks();
            report.rollback();
            return call;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMethodsOwnTransactionRollsBackWithThePlainException(boolean isInRequest) throws SQLException {
        CompletableFuture<?> call =
                loseTheLockDuringTheFlushOf(isInRequest ? () -> office.inRequest(this::sell) : this::sell);

        assertThatThrownBy(call::join).hasCauseExactlyInstanceOf(LeaseLostException.class);
        assertThat(office.sold(id)).isZero();
    }

    @Test
    void theCallersTransactionRollsBackWithTheLossAsItsCause() throws SQLException {
        CompletableFuture<?> call = loseTheLockDuringTheFlushOf(() -> office.inTransaction(this::sell));

        assertThatThrownBy(call::join).hasRootCauseExactlyInstanceOf(LeaseLostException.class);
        assertThat(office.sold(id)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"use", "lock", "once", "step", "policy"})
    void everyOtherWayToLockRollsBackToo(String way) throws SQLException {
        CompletableFuture<?> call = loseTheLockDuringTheFlushOf(() -> office.inTransaction(
                () -> shop.under(way, "concert" + id, () -> office.find(id).sell())));

        assertThatThrownBy(call::join).hasRootCauseExactlyInstanceOf(LeaseLostException.class);
        assertThat(office.sold(id)).isZero();
    }

    @Test
    void nothingIsFlushedBeforeTheApplicationsLastCallback() {
        office.inTransaction(() -> {
            sell();
            Concert concert = office.find(id);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    assertThat(concert.writes).isZero();
                }
            });
        });
        assertThat(office.sold(id)).isOne();
    }

    @Test
    void aSessionThatOutlastsTheLocksTransactionStillCommits() {
        TransactionTemplate otherDatabase =
                new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        office.inTransaction(() -> {
            office.find(id).sell();
            otherDatabase.executeWithoutResult(transaction -> sales.locked(id, () -> {}));
            assertThat(office.redlock.leases()).isZero();
        });
        assertThat(office.sold(id)).isOne();
    }

    @Test
    void anotherFailureOfTheFlushStaysAsItIs() {
        assertThatThrownBy(() -> sales.sell(id, () -> office.find(id).title = "x".repeat(1000)))
                .isInstanceOf(DataAccessException.class);
    }
}
