// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import io.camelredlock.springboot.WithLock;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.transaction.annotation.Transactional;

/** An application that books the transfers of a queue, each of one unit, on one wallet. */
@EnableAutoConfiguration
@EnableJms
@Import({Database.Client.class, Bank.Wallet.class, Bank.Transfers.class})
final class Bank {

    static final String QUEUE = "transfers";
    static final String SCHEMA = "CREATE TABLE wallet (balance INT); INSERT INTO wallet VALUES (0);"
            + " CREATE TABLE marker (transfer INT PRIMARY KEY)";

    public static void main(String[] arguments) {
        new SpringApplicationBuilder(Bank.class).web(WebApplicationType.NONE).run(arguments);
    }

    @Bean
    DefaultJmsListenerContainerFactory jmsListenerContainerFactory(@Value("${broker}") String broker) {
        DefaultJmsListenerContainerFactory listeners = new DefaultJmsListenerContainerFactory();
        listeners.setConnectionFactory(new ActiveMQConnectionFactory(broker + "?consumerWindowSize=0"));
        listeners.setSessionTransacted(true);
        return listeners;
    }

    static class Transfers {

        private final Wallet wallet;

        Transfers(Wallet wallet) {
            this.wallet = wallet;
        }

        @JmsListener(destination = QUEUE)
        public void receive(String transfer) {
            wallet.book(Integer.parseInt(transfer));
        }
    }

    static class Wallet {

        private final JdbcTemplate sql;
        private final JdbcTemplate markers;

        /**
         * With {@code marks-early}, the markers have a connection of their own, and so are no part of the transaction.
         */
        Wallet(JdbcTemplate sql, @Value("${database}") String url, @Value("${marks-early:false}") boolean marksEarly) {
            this.sql = sql;
            this.markers = marksEarly ? new JdbcTemplate(new DriverManagerDataSource(url)) : sql;
        }

        @WithLock("wallet")
        @Transactional
        public void book(int transfer) {
            if (markers.queryForList("SELECT 1 FROM marker WHERE transfer = ?", transfer)
                    .isEmpty()) {
                markers.update("INSERT INTO marker VALUES (?)", transfer);
                sql.update("UPDATE wallet SET balance = balance + 1");
            }
        }
    }
}
