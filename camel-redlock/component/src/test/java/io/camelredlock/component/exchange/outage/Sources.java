// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.seda.SedaEndpoint;
import org.h2.jdbcx.JdbcConnectionPool;
import org.springframework.jdbc.core.JdbcTemplate;

/** The folders, tables, queues and topics from which the members consume numbered items. */
final class Sources implements AutoCloseable {

    private final Path folder;
    private final JmsBroker jms;
    private final JMSContext sender;
    private final KafkaBroker kafka;
    private final JdbcConnectionPool database = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "", "");
    private final JdbcTemplate tables = new JdbcTemplate(database);

    Sources(Path folder, JmsBroker jms) throws IOException {
        this.folder = folder;
        this.jms = jms;
        this.sender = jms.component().getConnectionFactory().createContext();
        this.kafka = new KafkaBroker(folder.resolve("kafka"));
        database.setMaxConnections(1_000);
    }

    void connect(CamelContext member) throws Exception {
        member.addComponent("jms", jms.component());
        member.getRegistry().bind("database", database);
        // The template stays open, because Camel 4.22 discards a seda: queue when its last producer stops and it has no
        // consumer. A route behind master: has none until a second after the election.
        ProducerTemplate template = member.createProducerTemplate();
        member.addService(template);
        member.getRegistry().bind("template", template);
    }

    /** Creates an empty source, and returns the URI of its consumer. */
    String create(Inlet inlet, String name) throws Exception {
        String uri = switch (inlet.kind) {
            case "file" -> "file:" + Files.createDirectories(folder.resolve(name)) + "?sortBy=file:name";
            case "sql" -> {
                tables.execute("create table " + name + " (id int primary key, state varchar)");
                yield "sql:select id from NAME where state = 'new' order by id?onConsume=update NAME set state = 'done' where id = :#id and state = 'new'";
            }
            case "kafka" -> {
                kafka.create(List.of(name));
                yield "kafka:NAME?groupId=NAME&autoOffsetReset=earliest&brokers=" + kafka.address;
            }
            default -> inlet.kind + ":NAME";
        };
        return (uri + inlet.options).replace("NAME", name);
    }

    /** Each member has its own {@code seda:} queue, and gets a copy. */
    void put(Inlet inlet, String name, int item, List<TestMember> members) throws Exception {
        switch (inlet.kind) {
            case "file" -> Files.createFile(folder.resolve(name).resolve("%03d".formatted(item)));
            case "sql" -> tables.update("insert into " + name + " values (?, 'new')", item);
            case "kafka" -> kafka.send(name, "" + item);
            case "jms" -> send(name, item);
            default -> {
                for (TestMember member : members) {
                    enqueue(member.context, name, item);
                }
            }
        }
    }

    private synchronized void send(String queue, int item) {
        // Only such a message is sent without waiting, and the backlog must grow faster than it is worked off.
        sender.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(sender.createQueue(queue), "" + item);
    }

    static void enqueue(CamelContext member, String queue, int item) {
        // This creates the queue. See src-docs/internals/corner-cases.md#releases-of-camel.
        member.getEndpoint("seda:" + queue, SedaEndpoint.class).getQueue();
        member.getRegistry().findSingleByType(ProducerTemplate.class).sendBody("seda:" + queue, item);
    }

    static int itemOf(Exchange exchange) {
        Object body = exchange.getMessage().getBody();
        Object item = body instanceof Map<?, ?> row
                ? row.get("id")
                : exchange.getMessage().getHeader(Exchange.FILE_NAME, body);
        return Integer.parseInt(String.valueOf(item));
    }

    @Override
    public void close() {
        sender.close();
        kafka.close();
        database.dispose();
    }
}
