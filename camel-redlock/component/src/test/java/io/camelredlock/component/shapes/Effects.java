// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.camel.CamelContext;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The database and the broker in which work leaves its effects. Only committed effects can be read. Thread-safe. */
final class Effects implements AutoCloseable {

    /** The names of the transaction policies. */
    static final String JDBC = "jdbcTransaction";

    static final String JMS = "jmsTransaction";

    private final DriverManagerDataSource data =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcTemplate sql = new JdbcTemplate(data);
    private final SingleConnectionFactory connections;
    private final JmsTemplate queues;
    private final CommitHooks jdbcHooks = new CommitHooks();
    private final CommitHooks jmsHooks = new CommitHooks();

    /** The work of one delivery on one part. */
    record Effect(int delivery, String part) {}

    Effects(ConnectionFactory broker) {
        connections = new SingleConnectionFactory(broker);
        queues = new JmsTemplate(connections);
        sql.execute("create table effect(name varchar(200), delivery int, part varchar(10))");
    }

    /**
     * The JMS consumers report their commits, as the manual advises. The step {@code transacted} has Spring's default.
     */
    void addTo(CamelContext member) {
        member.getRegistry()
                .bind(JDBC, new SpringTransactionPolicy(jdbcHooks.on(new DataSourceTransactionManager(data))));
        member.getRegistry()
                .bind(JMS, new SpringTransactionPolicy(jmsHooks.on(new JmsTransactionManager(connections))));
        JmsTransactionManager reporting = jmsHooks.on(new JmsTransactionManager(connections));
        reporting.setTransactionSynchronization(JmsTransactionManager.SYNCHRONIZATION_ALWAYS);
        member.addComponent("jms", JmsComponent.jmsComponentTransacted(connections, reporting));
        member.addComponent("plain", JmsComponent.jmsComponentAutoAcknowledge(connections));
    }

    /**
     * Writes an effect, in the transaction of the calling thread if there is one.
     *
     * @param beforeCommit runs just before that transaction commits
     * @return whether there is one
     */
    boolean write(ShapeCase played, Effect effect, Runnable beforeCommit) {
        boolean isTransacted = TransactionSynchronizationManager.hasResource(isJms(played) ? connections : data);
        if (isJms(played)) {
            queues.send(played.name(), session -> {
                Message message = session.createMessage();
                message.setIntProperty(Ledger.DELIVERY, effect.delivery());
                message.setStringProperty(Ledger.PART, effect.part());
                return message;
            });
        } else {
            sql.update("insert into effect values(?, ?, ?)", played.name(), effect.delivery(), effect.part());
        }
        if (isTransacted) {
            (isJms(played) ? jmsHooks : jdbcHooks).hooks.get().add(beforeCommit);
        }
        return isTransacted;
    }

    List<Effect> committed(ShapeCase played) {
        if (!isJms(played)) {
            return sql.query(
                    "select delivery, part from effect where name = ?",
                    (row, number) -> new Effect(row.getInt(1), row.getString(2)),
                    played.name());
        }
        return Objects.requireNonNull(queues.browse(played.name(), (session, browser) -> {
            List<Effect> effects = new ArrayList<>();
            for (Object queued : Collections.list((Enumeration<?>) browser.getEnumeration())) {
                Message message = (Message) queued;
                effects.add(
                        new Effect(message.getIntProperty(Ledger.DELIVERY), message.getStringProperty(Ledger.PART)));
            }
            return effects;
        }));
    }

    private static boolean isJms(ShapeCase played) {
        return played.shape() == Shape.JMS_TRANSACTED || played.shape() == Shape.JMS_CONSUMER;
    }

    @Override
    public void close() {
        connections.destroy();
        sql.execute("shutdown");
    }

    /** Unlike a synchronization, this also works with a transaction manager that does not report its commits. */
    private static final class CommitHooks implements TransactionExecutionListener {

        @SuppressWarnings("ThreadLocalUsage") // Each transaction manager has its own transaction on a thread.
        private final ThreadLocal<List<Runnable>> hooks = ThreadLocal.withInitial(ArrayList::new);

        <T extends AbstractPlatformTransactionManager> T on(T manager) {
            manager.addListener(this);
            return manager;
        }

        @Override
        public void beforeBegin(TransactionExecution transaction) {
            hooks.remove();
        }

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            hooks.get().forEach(Runnable::run);
        }
    }
}
