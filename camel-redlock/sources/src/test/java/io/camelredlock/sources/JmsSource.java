// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.JmsBroker;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.utils.VersionLoader;

/** A queue or topic of Artemis, which the members reach over TCP. */
final class JmsSource implements Source {

    private final JmsBroker broker = new JmsBroker();
    private final int port;
    private final ActiveMQConnectionFactory connections;
    private final JMSContext sender;
    private final Destination destination;

    JmsSource(Path folder, Function<JMSContext, Destination> destination) throws Exception {
        broker.startWithJournal(folder);
        port = broker.listen();
        connections = newConnections(port);
        sender = connections.createContext();
        this.destination = destination.apply(sender);
    }

    static ActiveMQConnectionFactory newConnections(int port) {
        return new ActiveMQConnectionFactory(url(port));
    }

    static String url(int port) {
        return "tcp://" + ServerProcess.HOST + ":" + port;
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("port", Integer.toString(port));
    }

    @Override
    public void send(int item) {
        sender.createProducer().send(destination, Integer.toString(item));
    }

    @Override
    public String server() {
        return "Artemis " + VersionLoader.getVersion().getFullVersion();
    }

    @Override
    public void close() throws Exception {
        sender.close();
        connections.close();
        broker.stop();
    }
}
