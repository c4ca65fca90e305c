// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.sources.ServerProcess.HOST;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import io.camelredlock.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;

/** Debian's RabbitMQ on the loopback address, and a publisher. */
final class RabbitBroker implements AutoCloseable {

    /** The program on the path would switch to the user and the folders of the system's broker. */
    private static final String PROGRAM = "/usr/lib/rabbitmq/bin/rabbitmq-server";

    /** Keeps Erlang's own port on the loopback address, and its idle threads from spinning. */
    private static final String ERLANG_OPTIONS =
            "-kernel inet_dist_use_interface {127,0,0,1} +sbwt none +sbwtdcpu none +sbwtdio none";

    private final int port = FreePorts.next();
    private final Path folder;
    private final ServerProcess portMapper;
    private final ProcessBuilder command;
    private ServerProcess broker;
    private Channel channel;

    RabbitBroker(Path folder) throws IOException, TimeoutException {
        this.folder = folder;
        // Erlang would otherwise start its port mapper as a daemon, which outlives the test.
        String mapperPort = Integer.toString(FreePorts.next());
        portMapper = new ServerProcess(folder, new ProcessBuilder("epmd", "-address", HOST, "-port", mapperPort));
        command = command(mapperPort);
        start();
    }

    /** Starts the broker on its data and its port, also after a {@link #kill}. */
    synchronized void start() throws IOException, TimeoutException {
        broker = new ServerProcess(folder, command);
        ConnectionFactory connections = new ConnectionFactory();
        connections.setHost(HOST);
        connections.setPort(port);
        broker.awaitAnswerTo(() -> connections.newConnection().close());
        channel = connections.newConnection().createChannel();
        channel.confirmSelect();
    }

    private ProcessBuilder command(String mapperPort) throws IOException {
        Path noPlugins = Files.writeString(folder.resolve("plugins"), "[].");
        ProcessBuilder command = new ProcessBuilder(PROGRAM);
        Map<String, String> settings = command.environment();
        settings.put("RUNNING_UNDER_SYSTEMD", "true"); // the script then becomes the broker, so a kill reaches it
        settings.put("ERL_EPMD_ADDRESS", HOST);
        settings.put("ERL_EPMD_PORT", mapperPort);
        settings.put("RABBITMQ_NODENAME", "rabbit@localhost");
        settings.put("RABBITMQ_NODE_IP_ADDRESS", HOST);
        settings.put("RABBITMQ_NODE_PORT", Integer.toString(port));
        settings.put("RABBITMQ_DIST_PORT", Integer.toString(FreePorts.next()));
        settings.put("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", ERLANG_OPTIONS);
        settings.put("RABBITMQ_MNESIA_BASE", folder.resolve("data").toString());
        settings.put("RABBITMQ_LOG_BASE", folder.resolve("log").toString());
        settings.put("RABBITMQ_ENABLED_PLUGINS_FILE", noPlugins.toString());
        return command;
    }

    int port() {
        return port;
    }

    /** Returns connections for a member's registry. The caller destroys them. */
    CachingConnectionFactory newConnections() {
        return new CachingConnectionFactory(HOST, port);
    }

    synchronized void create(String queue) throws IOException {
        channel.queueDeclare(queue, true, false, false, Map.of());
    }

    /** Waits until the broker has the message. */
    synchronized void send(String queue, String text) throws IOException, InterruptedException {
        channel.basicPublish("", queue, MessageProperties.PERSISTENT_TEXT_PLAIN, text.getBytes(UTF_8));
        channel.waitForConfirmsOrDie();
    }

    synchronized void kill() {
        channel.getConnection().abort();
        broker.close();
    }

    @Override
    public void close() {
        kill();
        portMapper.close();
    }
}
