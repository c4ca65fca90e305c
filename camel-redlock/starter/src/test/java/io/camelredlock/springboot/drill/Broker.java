// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import io.camelredlock.testkit.FreePorts;
import jakarta.jms.JMSContext;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** The broker of a {@link Bank}. It redelivers a transfer for as long as that fails. */
final class Broker implements AutoCloseable {

    private final String url = "tcp://127.0.0.1:" + FreePorts.next();
    private final EmbeddedActiveMQ server = new EmbeddedActiveMQ();
    private final ActiveMQConnectionFactory connections = new ActiveMQConnectionFactory(url);
    private final AtomicInteger sent = new AtomicInteger();

    Broker() throws Exception {
        server.setConfiguration(new ConfigurationImpl()
                        .addAcceptorConfiguration("members", url)
                        .addAddressSetting(
                                "#",
                                new AddressSettings().setMaxDeliveryAttempts(-1).setRedeliveryDelay(500))
                        .setJMXManagementEnabled(false)
                        .setSecurityEnabled(false)
                        .setPersistenceEnabled(false))
                .start();
    }

    String url() {
        return url;
    }

    void send(int transfer) {
        try (JMSContext jms = connections.createContext()) {
            jms.createProducer().send(jms.createQueue(Bank.QUEUE), Integer.toString(transfer));
            sent.incrementAndGet();
        }
    }

    int sent() {
        return sent.get();
    }

    @Override
    public void close() throws Exception {
        connections.close();
        server.stop();
    }
}
