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
final class JmsSource implements RestartableSource {

    private final JmsBroker broker = new JmsBroker();
    private final Path folder;
    private final int port;
    private final ActiveMQConnectionFactory connections;
    private final Destination destination;
    private JMSContext sender;

    JmsSource(Path folder, Function<JMSContext, Destination> destination) throws Exception {
        this.folder = folder;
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
    public void stop() throws Exception {
        sender.close();
        broker.stop();
    }

    @Override
    public void startAgain() throws Exception {
        broker.startWithJournal(folder);
        broker.listen(port);
        sender = connections.createContext();
    }

    @Override
    public String server() {
        return "Artemis " + VersionLoader.getVersion().getFullVersion();
    }

    @Override
    public void close() throws Exception {
        stop();
        connections.close();
    }
}
