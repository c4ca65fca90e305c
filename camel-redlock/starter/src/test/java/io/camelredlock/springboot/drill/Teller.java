// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static java.util.Objects.requireNonNull;

import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.BeanDrill;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;

/** An application whose facade takes the lock, and whose service reads a balance and writes it back. */
@EnableAutoConfiguration
@EnableScheduling
@Import({Database.Client.class, Teller.Facade.class, Teller.Customer.class})
final class Teller {

    static final String SCHEMA = "CREATE TABLE wallet AS SELECT 0 balance; CREATE TABLE booking (amount INT)";
    static final String LOST_UPDATES = "SELECT (SELECT COUNT(*) FROM booking) - balance FROM wallet";

    static BeanDrill drill(Database database) {
        return new BeanDrill(Teller.class, Facade.class, "book")
                .property("spring.main.web-application-type", "none")
                .property("database", database.url())
                .check(() -> database.number(LOST_UPDATES) == 0);
    }

    record Customer(Facade facade) {

        @Scheduled(fixedDelay = 500)
        void pay() {
            facade.book();
        }
    }

    static class Facade {

        private final JdbcTemplate sql;
        private final TransactionTemplate service;

        /** The service's transaction manager is no bean. */
        Facade(DataSource database) {
            sql = new JdbcTemplate(database);
            service = new TransactionTemplate(new DataSourceTransactionManager(database));
        }

        @WithLock("wallet")
        public void book() {
            service.executeWithoutResult(transaction -> {
                int balance = requireNonNull(sql.queryForObject("SELECT balance FROM wallet", Integer.class));
                sql.update("UPDATE wallet SET balance = ?", balance + 1);
                sql.update("INSERT INTO booking VALUES (1)");
            });
        }
    }
}
