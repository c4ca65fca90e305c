// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cutoff;

import io.camelredlock.component.fixture.FolderServers;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.FreePorts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.component.jms.JmsComponent;
import org.h2.tools.Server;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Real servers inside this process. Each has a queue of items for each case, and a proxy for the member that is cut
 * off.
 */
final class Servers implements AutoCloseable {

    enum Kind {
        FTP,
        SFTP,
        DATABASE,
        JMS,
        KAFKA
    }

    /** Adds an item on the server. */
    interface Sender {
        void send(String item) throws Exception;
    }

    /**
     * A folder, table, queue or topic.
     *
     * @param address where a sound member reaches it
     * @param uri prepares a member for an address, and returns the URI of a consumer that tries every second
     */
    record Inbox(String address, FaultProxy proxy, BiFunction<CamelContext, String, String> uri, Sender sender) {}

    private static final String HOST = "127.0.0.1";

    private final Path files;
    private final FolderServers folders;
    private final Server database;
    private final JmsBroker jms = new JmsBroker();
    private final int jmsPort;
    private final KafkaBroker kafka;
    private final AtomicInteger topics = new AtomicInteger();
    private final List<FaultProxy> proxies = new CopyOnWriteArrayList<>();

    Servers(Path folder, int casesOfEach) throws Exception {
        files = Files.createDirectory(folder.resolve("files"));
        folders = new FolderServers(files);
        database = Server.createTcpServer("-tcpPort", String.valueOf(FreePorts.next()))
                .start();
        jms.start();
        jmsPort = jms.listen();
        kafka = new KafkaBroker(folder.resolve("kafka"), casesOfEach);
    }

    Inbox inbox(Kind kind, String name) throws Exception {
        return switch (kind) {
            case FTP -> folder("ftp", name);
            case SFTP -> folder("sftp", name);
            case DATABASE -> table(name);
            case JMS -> queue(name);
            case KAFKA -> topic(name);
        };
    }

    private Inbox folder(String scheme, String name) throws IOException {
        Path folder = Files.createDirectory(files.resolve(name));
        int port = folders.port(scheme);
        return at(
                port,
                (member, address) ->
                        folders.uri(scheme, name, "delete=true&delay=1000").replace(HOST + ":" + port, address),
                item -> Files.move(Files.writeString(folder.resolve(".part"), item), folder.resolve(item)));
    }

    private Inbox table(String name) {
        JdbcTemplate table =
                new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1"));
        table.execute("create table inbox (item varchar)");
        return at(
                database.getPort(),
                (member, address) -> {
                    member.getRegistry()
                            .bind("database", new DriverManagerDataSource("jdbc:h2:tcp://" + address + "/mem:" + name));
                    return "sql:select item from inbox?delay=1000&onConsume=delete from inbox where item = :#item";
                },
                item -> table.update("insert into inbox values (?)", item));
    }

    private Inbox queue(String name) {
        return at(
                jmsPort,
                (member, address) -> {
                    // Otherwise the client learns the broker's own address, and goes round the proxy.
                    String url = "tcp://" + address + "?useTopologyForLoadBalancing=false";
                    member.addComponent("jms", JmsComponent.jmsComponent(new ActiveMQJMSConnectionFactory(url)));
                    return "jms:" + name + "?recoveryInterval=1000";
                },
                item -> {
                    try (JMSContext sender =
                            jms.component().getConnectionFactory().createContext()) {
                        sender.createProducer().send(sender.createQueue(name), item);
                    }
                });
    }

    private Inbox topic(String name) throws Exception {
        kafka.create(List.of(name));
        return new Inbox(
                kafka.address,
                kafka.proxies.get(topics.getAndIncrement()),
                (member, address) ->
                        "kafka:" + name + "?autoOffsetReset=earliest&groupId=" + name + "&brokers=" + address,
                item -> kafka.send(name, 0, item));
    }

    private Inbox at(int port, BiFunction<CamelContext, String, String> uri, Sender sender) {
        FaultProxy proxy = FaultProxy.to(HOST, port);
        proxies.add(proxy);
        return new Inbox(HOST + ":" + port, proxy, uri, sender);
    }

    @Override
    public void close() throws Exception {
        proxies.forEach(FaultProxy::close);
        kafka.close();
        jms.stop();
        database.stop();
        folders.close();
    }
}
