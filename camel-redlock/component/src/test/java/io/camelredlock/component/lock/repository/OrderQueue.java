// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import jakarta.jms.JMSContext;
import java.util.List;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.component.jms.JmsComponent;

/**
 * The queue {@code orders} on a real broker that other JVMs reach over TCP. The broker keeps its default settings: it
 * redelivers a message at once, and discards it after ten failed deliveries.
 */
final class OrderQueue implements AutoCloseable {

    private static final String NAME = "orders";

    private final ActiveMQServer broker;
    private final Queue queue;

    OrderQueue() throws Exception {
        broker = ActiveMQServers.newActiveMQServer(
                new ConfigurationImpl()
                        .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:0")
                        .setSecurityEnabled(false)
                        .setJMXManagementEnabled(false),
                false);
        broker.start();
        queue = broker.createQueue(QueueConfiguration.of(NAME).setRoutingType(RoutingType.ANYCAST));
    }

    /** Returns a component that acknowledges a message when its exchange has succeeded. */
    static JmsComponent client(String url) {
        JmsComponent jms = JmsComponent.jmsComponent(new ActiveMQJMSConnectionFactory(url));
        jms.setTransacted(true);
        jms.setLazyCreateTransactionManager(false);
        jms.setCacheLevelName("CACHE_CONSUMER");
        return jms;
    }

    /** Consumers prefetch nothing, so that no message queues behind one that waits for a lease. */
    String url() {
        int port = broker.getRemotingService().getAcceptor("tcp").getActualPort();
        return "tcp://127.0.0.1:" + port + "?consumerWindowSize=0";
    }

    /** Sends one message for each id, in the header {@code orderId}. */
    void send(List<String> ids) {
        try (ActiveMQJMSConnectionFactory connections = new ActiveMQJMSConnectionFactory(url());
                JMSContext jms = connections.createContext(JMSContext.SESSION_TRANSACTED)) {
            jakarta.jms.Queue orders = jms.createQueue(NAME);
            ids.forEach(id -> jms.createProducer().setProperty("orderId", id).send(orders, "an order"));
            jms.commit();
        }
    }

    int consumers() {
        return queue.getConsumerCount();
    }

    long acknowledged() {
        return queue.getMessagesAcknowledged();
    }

    /** Counts the messages that the broker has given up on. */
    long discarded() {
        return queue.getMessagesKilled();
    }

    @Override
    public void close() throws Exception {
        broker.stop();
    }
}
