// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.FaultProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * The set-up of tests in which the members collect the orders of one folder in batches, and keep their groups in one
 * database. An order is a number. A batch that has the order 0 hangs on the member a until its work may end.
 */
abstract class AggregatingMembers extends CuredMembers {

    static final String FINDING = "work:followers-send-groups";

    final DataSource database = StoredGroups.emptyDatabase();

    /** The way from a to Redis. */
    final FaultProxy network = FaultProxy.to("127.0.0.1", nodes.get(0).port());

    @TempDir
    Path folder;

    boolean isUnderPolicy;
    boolean skipsRepeats;

    @BeforeEach
    void connectThroughProxy() {
        a.service.setNodes(network.address());
    }

    @AfterEach
    @Override
    public void stopMember() {
        try (network) {
            network.heal();
            super.stopMember();
        }
    }

    /** Returns the member's repository on these tables. Tests wait for the scans of b, so those come sooner. */
    StoredGroups groups(String member, String table) {
        StoredGroups groups = new StoredGroups(database, table, member, journal);
        if (member.equals("b")) {
            groups.setRecoveryInterval(200);
        }
        return groups;
    }

    /** Ten scans take longer than a time-out of these tests and the second in which Camel notices it. */
    void awaitScansOfFollower() {
        long scans = journal.count("b scans");
        await().until(() -> journal.count("b scans") > scans + 10);
    }

    void start(TestMember member, StoredGroups groups, Consumer<AggregateDefinition> completion) throws Exception {
        member.route(TestRoutes.of(r -> {
            r.onException(NumberFormatException.class)
                    .handled(true)
                    .useOriginalMessage()
                    .to("file:" + folder.resolve("rejected")
                            + "?fileName=${exchangeId}-${file:onlyname}&allowNullBody=true");
            AggregateDefinition batch = orders(r)
                    .convertBodyTo(String.class)
                    .aggregate(r.constant("all"), StoredGroups::join)
                    .aggregationRepository(groups);
            completion.accept(batch);
            RedlockIdempotentRepository once = new RedlockIdempotentRepository("batches");
            ProcessorDefinition<?> steps =
                    skipsRepeats ? batch.idempotentConsumer(r.simple("${exchangeId}"), once) : batch;
            steps.process(this::prepare).process(this::send);
        }));
        member.service.setClusterId("shop"); // because a has another address for Redis
        member.start();
    }

    private RouteDefinition orders(RouteBuilder r) throws Exception {
        String inbox = "file:" + folder.resolve("inbox") + "?delete=true&initialDelay=0&delay=50";
        return r.from((isUnderPolicy ? "" : "master:orders:") + inbox)
                .routeId("work")
                .routePolicy(
                        isUnderPolicy ? ClusteredRoutePolicy.forNamespace("orders") : new RedlockLeadershipPolicy());
    }

    private void prepare(Exchange batch) {
        List<Integer> orders = Stream.of(
                        batch.getMessage().getBody(String.class).split(",", -1))
                .map(Integer::valueOf)
                .toList();
        if (orders.contains(0) && batch.getContext().equals(a.context)) {
            journal.write("a hangs");
            hang();
        }
    }

    private void send(Exchange batch) {
        journal.write(
                batch.getContext().getName() + " sends " + batch.getMessage().getBody(String.class));
    }

    /** Returns who has sent which batch, such as {@code a sends 1,2}. */
    List<String> sent() {
        return journal.entries().stream()
                .filter(entry -> entry.contains(" sends "))
                .toList();
    }

    /** Delivers the orders one by one, and waits until the source counts each as done. */
    void order(String... orders) throws IOException {
        for (String order : orders) {
            Path file = deliver(order);
            await("the order " + order).until(() -> Files.notExists(file));
        }
    }

    /** Lets a hang while it adds this order to its open group. Returns the order's file. */
    Path hangWhileAdding(StoredGroups ofA, String order) throws IOException {
        ofA.beforeWrite = () -> {
            journal.write("a adds");
            hang();
        };
        Path file = deliver(order);
        awaitEntry("a adds");
        return file;
    }

    private Path deliver(String order) throws IOException {
        Path inbox = Files.createDirectories(folder.resolve("inbox"));
        return Files.move(Files.writeString(folder.resolve("part"), order), inbox.resolve(order));
    }

    /** Returns the batches that the handler for bad input has stored. */
    List<String> rejected() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(folder.resolve("rejected")))) {
            return files.map(file -> contentOf(file.toFile(), UTF_8)).toList();
        }
    }
}
