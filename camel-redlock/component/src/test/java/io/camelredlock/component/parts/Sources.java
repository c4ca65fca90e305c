// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.spring.spi.SpringTransactionPolicy;
import org.h2.jdbcx.JdbcConnectionPool;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** Gives each cell a source with one item, and tells whether that source counts the item as done. */
final class Sources implements AutoCloseable {

    /** A tick counts as failed if a handler has taken its bad part. No member repeats it then. */
    private static final Set<String> ENDED = Set.of("succeeded", "failed");

    private static final String PARKING = "&preMove=busy&moveFailed=failed";

    private final Path folder;
    private final JmsBroker jms;
    private final JdbcConnectionPool database = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "", "");
    private final JdbcTemplate tables = new JdbcTemplate(database);
    private final List<Path> hidden = new ArrayList<>();
    private @Nullable KafkaBroker kafka;

    Sources(Path folder, JmsBroker jms) {
        this.folder = folder;
        this.jms = jms;
        database.setMaxConnections(1_000);
    }

    void connect(CamelContext member) {
        member.addComponent("jms", jms.component());
        member.getRegistry().bind("database", database);
        member.getRegistry().bind("required", new SpringTransactionPolicy(new DataSourceTransactionManager(database)));
    }

    /** Returns the URI of the consumer. */
    String create(Cell cell) throws Exception {
        String name = cell.name();
        return switch (cell.source()) {
            case FOLDER,
                    FOLDER_WITH_POLICY,
                    PARKING_FOLDER,
                    POLLED_FOLDER,
                    LOCKED_FOLDER,
                    LOCKED_PARKING_FOLDER,
                    FOLDER_WITH_JAVA_LOCK -> {
                hidden.add(Files.writeString(
                        Files.createDirectory(folder.resolve(name)).resolve(".item"), Referee.ITEM));
                yield "file:" + folder.resolve(name) + "?move=done"
                        + (cell.source().parks() ? PARKING : "");
            }
            case TABLE, PARKING_TABLE, LOCKED_TABLE, LOCKED_PARKING_TABLE -> {
                tables.execute("create table " + name + " as select false as done");
                String mark = "update " + name + " set done = true";
                yield "sql:select * from " + name + " where not done?onConsume=" + mark
                        + (cell.source().parks() ? "&onConsumeFailed=" + mark : "");
            }
            case QUEUE -> {
                try (JMSContext sender = jms.component().getConnectionFactory().createContext()) {
                    sender.createProducer().send(sender.createQueue(name), Referee.ITEM);
                }
                yield "jms:" + name + "?transacted=true";
            }
            case KAFKA -> {
                kafka().create(List.of(name));
                kafka().send(name, Referee.ITEM);
                yield "kafka:" + name + "?groupId=" + name + "&autoOffsetReset=earliest&breakOnFirstError=true&brokers="
                        + kafka().address + "&" + KafkaBroker.COMMITS_ITSELF;
            }
            case TICK -> "timer:" + name;
        };
    }

    /** Shows the files to their consumers. Java code must have its engine by then. */
    void fill() throws IOException {
        for (Path file : hidden) {
            Files.move(file, file.resolveSibling("item"));
        }
        hidden.clear();
    }

    boolean isDone(Cell cell, CamelContext member) throws Exception {
        String name = cell.name();
        return switch (cell.source()) {
            case FOLDER,
                    FOLDER_WITH_POLICY,
                    PARKING_FOLDER,
                    POLLED_FOLDER,
                    LOCKED_FOLDER,
                    LOCKED_PARKING_FOLDER,
                    FOLDER_WITH_JAVA_LOCK -> hasLeft(folder.resolve(name));
            case TABLE, PARKING_TABLE, LOCKED_TABLE, LOCKED_PARKING_TABLE ->
                Boolean.TRUE.equals(tables.queryForObject("select done from " + name, Boolean.class));
            case QUEUE -> jms.messageCount(name) == 0;
            case KAFKA -> kafka().committed(name) == 1;
            case TICK ->
                jobsOf(member).stream()
                        .map(Map.class::cast)
                        .anyMatch(job -> name.equals(job.get("name")) && ENDED.contains(job.get("outcome")));
        };
    }

    /** Camel resolves both folders against that of preMove. */
    private static boolean hasLeft(Path inbox) {
        return Stream.of("done", "busy/done", "busy/failed").anyMatch(to -> Files.exists(inbox.resolve(to + "/item")));
    }

    private static List<?> jobsOf(CamelContext member) {
        Object services = new RedlockAdmin(member, null, "a test").overview().get("services");
        return services instanceof List<?> all
                        && all.get(0) instanceof Map<?, ?> service
                        && service.get("jobs") instanceof List<?> jobs
                ? jobs
                : List.of();
    }

    Path archiveOf(Cell cell) {
        return folder.resolve(cell.name()).resolve(cell.source().parks() ? "busy/done/item" : "done/item");
    }

    private synchronized KafkaBroker kafka() throws IOException {
        if (kafka == null) {
            kafka = new KafkaBroker(folder.resolve("kafka"));
        }
        return kafka;
    }

    @Override
    public synchronized void close() {
        Optional.ofNullable(kafka).ifPresent(KafkaBroker::close);
        database.dispose();
    }
}
