// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.component.jms.JmsComponent;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A real broker inside this process, for the tests of a class. */
final class JmsBroker implements BeforeAllCallback, AfterAllCallback {

    private static final AtomicInteger BROKERS = new AtomicInteger();

    /** Each broker has its own address, so that classes can run side by side. */
    private final String address = "vm://" + BROKERS.incrementAndGet();

    private final EmbeddedActiveMQ broker = new EmbeddedActiveMQ();

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        Configuration settings = new ConfigurationImpl()
                .setPersistenceEnabled(false)
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration("vm", address);
        broker.setConfiguration(settings);
        broker.start();
    }

    /** A component that uses this broker. */
    JmsComponent component() {
        ConnectionFactory connections = new ActiveMQJMSConnectionFactory(address);
        return JmsComponent.jmsComponentAutoAcknowledge(connections);
    }

    /** A component that redelivers the message of a failed exchange. */
    JmsComponent transacted() {
        JmsComponent component = component();
        component.setTransacted(true);
        component.setLazyCreateTransactionManager(false);
        return component;
    }

    /** Waits until the queue has a consumer. */
    void awaitConsumer(String name) {
        await().atMost(LockContext.SOON).until(() -> {
            Queue queue = broker.getActiveMQServer().locateQueue(name);
            return queue != null && queue.getConsumerCount() > 0;
        });
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        broker.stop();
    }
}
