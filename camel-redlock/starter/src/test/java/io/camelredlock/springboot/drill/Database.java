// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static java.util.Objects.requireNonNull;

import io.camelredlock.testkit.FreePorts;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.tools.Server;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** A database server that the test and the members of its drill share. */
final class Database implements AutoCloseable {

    private final String name = "mem:" + UUID.randomUUID();
    private final JdbcTemplate sql =
            new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:" + name + ";DB_CLOSE_DELAY=-1"));
    private final Server server;

    Database(String schema) throws SQLException {
        sql.execute(schema);
        server = Server.createTcpServer("-tcpPort", Integer.toString(FreePorts.next()))
                .start();
    }

    String url() {
        return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + name + ";LOCK_TIMEOUT=60000";
    }

    int number(String query) {
        return requireNonNull(sql.queryForObject(query, Integer.class));
    }

    @Override
    public void close() {
        server.stop();
        sql.execute("SHUTDOWN");
    }

    /** A member's beans for the database that the property {@code database} names. */
    @EnableTransactionManagement
    static final class Client {

        @Bean
        DataSource dataSource(@Value("${database}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        JdbcTemplate sql(DataSource database) {
            return new JdbcTemplate(database);
        }

        @Bean
        PlatformTransactionManager transactionManager(DataSource database) {
            return new DataSourceTransactionManager(database);
        }
    }
}
