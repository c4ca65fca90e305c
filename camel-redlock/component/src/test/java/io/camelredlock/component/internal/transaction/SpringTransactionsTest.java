// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.options.CapturedLog;
import jakarta.persistence.EntityManager;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Pins the private flag by which Spring shows that a transaction is local. */
@Tag("camel-contract")
@Isolated("captures the log")
final class SpringTransactionsTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void jdbcHasTheFlagDuringItsTransaction() {
        DriverManagerDataSource database = new DriverManagerDataSource("jdbc:h2:mem:");

        Object ended = new TransactionTemplate(new DataSourceTransactionManager(database)).execute(transaction -> {
            Object connection = TransactionSynchronizationManager.getResource(database);
            assertThat(connection).matches(SpringTransactions::hasLocalTransaction);
            return Objects.requireNonNull(connection);
        });

        assertThat(ended).matches(connection -> !SpringTransactions.hasLocalTransaction(connection));
    }

    @Test
    void jpaHasItTooAlsoInASubclass() {
        class Session extends EntityManagerHolder {
            Session(boolean isActive) {
                super((EntityManager) null);
                setTransactionActive(isActive);
            }
        }

        assertThat(SpringTransactions.hasLocalTransaction(new Session(true))).isTrue();
        assertThat(SpringTransactions.hasLocalTransaction(new Session(false))).isFalse();
    }

    @Test
    void anotherResourceProvesNothingAndGetsNoWarning() {
        record Cache(boolean transactionActive) {}

        assertThat(SpringTransactions.hasLocalTransaction(new Cache(true))).isFalse();
        assertThat(SpringTransactions.hasLocalTransaction("a session of JMS")).isFalse();
        assertThat(log.text()).doesNotContain("transactionActive");
    }
}
