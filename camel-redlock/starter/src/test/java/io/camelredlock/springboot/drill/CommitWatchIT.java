// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.camelredlock.testkit.internal.drill.CommitWatch;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The drill sees the commits of a call, although Spring offers no listener for all of its transaction managers. */
@Tag("camel-contract")
final class CommitWatchIT {

    private static final String INSERT = "INSERT INTO booking VALUES (1)";

    private final Database database = new Database(Teller.SCHEMA);
    private final DataSource connections = new DriverManagerDataSource(database.url());
    private final JdbcTemplate sql = new JdbcTemplate(connections);
    private final List<Integer> committedAtEachCall = new ArrayList<>();

    CommitWatchIT() throws SQLException {}

    @AfterEach
    void leavesNothingOnTheThread() {
        database.close();
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    private CommitWatch watch() {
        return CommitWatch.open(() -> committedAtEachCall.add(database.number("SELECT COUNT(*) FROM booking")));
    }

    private TransactionTemplate transaction() {
        return new TransactionTemplate(new DataSourceTransactionManager(connections));
    }

    @Test
    void actsOnceBeforeEachCommitThatMayWrite() {
        TransactionTemplate readOnly = transaction();
        readOnly.setReadOnly(true);

        try (CommitWatch watch = watch()) {
            readOnly.execute(status -> sql.queryForList("SELECT * FROM booking"));
            transaction().execute(status -> sql.update(INSERT) + sql.update(INSERT));
            transaction().executeWithoutResult(status -> {
                sql.update(INSERT);
                status.setRollbackOnly();
            });
            transaction().execute(status -> sql.update(INSERT));
        }
        transaction().execute(status -> sql.update(INSERT));

        assertThat(committedAtEachCall).containsExactly(0, 2);
    }

    @Test
    void seesANewTransactionWithinAnotherThatOutlastsTheWatch() {
        TransactionTemplate inner = transaction();
        inner.setPropagationBehavior(PROPAGATION_REQUIRES_NEW);

        transaction().executeWithoutResult(outer -> {
            try (CommitWatch watch = watch()) {
                transaction().execute(joined -> sql.update(INSERT));
                inner.execute(status -> sql.update(INSERT));
            }
            sql.update(INSERT);
            assertThat(database.number("SELECT COUNT(*) FROM booking")).isEqualTo(1);
        });

        assertThat(committedAtEachCall).containsExactly(0);
    }

    /** A lock's check before the commit is such a callback, and must still notice a loss during the hold. */
    @Test
    void actsBeforeTheOtherCallbacks() {
        try (CommitWatch watch = watch()) {
            transaction().executeWithoutResult(status -> {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCommit(boolean readOnly) {
                        committedAtEachCall.add(-1);
                    }
                });
                sql.update(INSERT);
            });
        }

        assertThat(committedAtEachCall).containsExactly(0, -1);
    }

    @Test
    void seesACommitOfJpa() {
        var jpa = new LocalContainerEntityManagerFactoryBean();
        jpa.setDataSource(connections);
        jpa.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        jpa.setPackagesToScan(getClass().getPackageName());
        jpa.afterPropertiesSet();

        try (EntityManagerFactory sessions = Objects.requireNonNull(jpa.getObject());
                CommitWatch watch = watch()) {
            new TransactionTemplate(new JpaTransactionManager(sessions))
                    .execute(status -> SharedEntityManagerCreator.createSharedEntityManager(sessions)
                            .createNativeQuery(INSERT)
                            .executeUpdate());
        }

        assertThat(committedAtEachCall).containsExactly(0);
    }
}
