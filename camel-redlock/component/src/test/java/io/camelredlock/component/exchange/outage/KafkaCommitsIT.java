// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.Builder;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.apache.camel.support.SynchronizationAdapter;
import org.apache.camel.support.processor.state.MemoryStateRepository;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Runs {@code KafkaRecordCommits} with the advised options. The offset that the broker has amid a poll is where the
 * next leader would go on after a crash.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
final class KafkaCommitsIT {

    private static final List<String> RECORDS =
            IntStream.range(0, 9).mapToObj(String::valueOf).toList();
    private static final int HELD = 5;
    private static final int PARTITIONS = 3;

    private static KafkaBroker kafka;

    private final String name = "orders-" + UUID.randomUUID();
    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a");
    private final Journal saved = new Journal();
    private final CompletableFuture<?> reached = new CompletableFuture<>();
    private final CompletableFuture<?> mayGoOn = new CompletableFuture<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    private final Processor hold = record -> {
        if (isHeld(record)) {
            reached.complete(null);
            mayGoOn.join();
        }
    };

    private final Processor save = record -> saved.write(record.getMessage().getBody(String.class));

    /** What else an application does with its records. */
    enum Company {
        NO_HEADERS((route, name) -> route.removeHeaders("*")),
        NO_PROPERTIES((route, name) -> route.removeProperties("*")),
        FILTER((route, name) -> route.filter(Builder.body().isNotEqualTo("1")).stop()),
        GROUPS((route, name) -> route.split(Builder.body(), AggregationStrategies.groupedExchange())
                .stopOnException()
                .log("a part")),
        MAP((route, name) -> route.setBody(record -> Map.of("id", 1))),
        QUEUE((route, name) -> route.to("seda:notices")),
        THREADS((route, name) -> route.threads(2).log("on another thread")),
        LOCK((route, name) -> route.to("redlock:stock")),
        HANDLED((route, name) -> route.throwException(new NumberFormatException())),
        KAFKA_TRANSACTION((route, name) -> route.to(
                "kafka:" + name + "-out?brokers=" + kafka.address + "&additionalProperties.transactional.id=" + name));

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        private final BiConsumer<RouteDefinition, String> steps;

        Company(BiConsumer<RouteDefinition, String> steps) {
            this.steps = steps;
        }
    }

    @BeforeAll
    static void startKafka(@TempDir Path folder) throws Exception {
        kafka = new KafkaBroker(folder);
    }

    @AfterAll
    static void stopKafka() {
        kafka.close();
    }

    @BeforeEach
    void createTopics() throws Exception {
        kafka.create(List.of(name, name + "-out"), PARTITIONS);
    }

    @AfterEach
    void stop() {
        mayGoOn.complete(null);
        member.close();
        nodes.close();
    }

    @ParameterizedTest
    @EnumSource
    void commitsExactlyTheFinishedRecords(Company company) throws Exception {
        start(r -> {
            r.onException(NumberFormatException.class).handled(true).log("set aside");
            r.from("seda:notices?pollTimeout=100").process(notice -> mayGoOn.join());
            company.steps.accept(source(r).process(hold).process(save), name);
        });

        assertThatOnlyFinishedRecordsAreCommitted();
    }

    @Test
    void commitsAfterAGlobalCompletion() throws Exception {
        start(r -> {
            r.onCompletion().process(hold).process(save);
            source(r).log("work");
        });

        assertThatOnlyFinishedRecordsAreCommitted();
    }

    @Test
    void aYamlRouteNeedsOnlyTheOptions() throws Exception {
        member.context.getRegistry().bind("hold", hold);
        member.context.getRegistry().bind("save", save);
        PluginHelper.getRoutesLoader(member.context)
                .loadRoutes(ResourceHelper.fromString("orders.yaml", """
                - route:
                    from:
                      uri: "%s"
                      steps:
                        - process: {ref: hold}
                        - process: {ref: save}
                """.formatted(uri())));
        start(r -> {});

        assertThat(Findings.of(member.context)).isEmpty();
        assertThatOnlyFinishedRecordsAreCommitted();
    }

    @Test
    void aRecordWhoseTransactionRollsBackComesAgain() throws Exception {
        var database = new DriverManagerDataSource("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate table = new JdbcTemplate(database);
        table.execute("create table orders (id varchar)");
        member.context.getRegistry().bind("transactions", new DataSourceTransactionManager(database));
        start(r -> source(r)
                .transacted()
                .process(record -> table.update(
                        "insert into orders values (?)", record.getMessage().getBody()))
                .process(this::failOnce)
                .process(hold)
                .process(save));

        assertThatOnlyFinishedRecordsAreCommitted();
        assertThat(table.queryForList("select id from orders order by id", String.class))
                .isEqualTo(RECORDS);
    }

    /** It is the first of its poll, so Camel knows no earlier offset to which it could set the group back. */
    @Test
    void aRecordThatAnotherCompletionFailsComesAgain() throws Exception {
        start(r -> source(r).process(record -> {
            if (!hasFailed.getAndSet(true)) {
                record.getExchangeExtension().addOnCompletion(new SynchronizationAdapter() {
                    @Override
                    public void onComplete(Exchange done) {
                        done.setException(new IllegalStateException("once"));
                    }
                });
            } else {
                hold.process(record);
                save.process(record);
            }
        }));

        assertThatOnlyFinishedRecordsAreCommitted();
    }

    @Test
    void aRecordThatLosesItsLeaseComesAgain() throws Exception {
        start(r -> source(r).process(hold).process(save));
        assertThat(reached).succeedsWithin(PATIENCE);

        nodes.get(0).freeze();
        await().until(() -> !member.service.isLeader("orders"));
        mayGoOn.complete(null);
        nodes.get(0).thaw();

        awaitAllCommitted();
        assertThat(saved.entries()).isEqualTo(RECORDS);
    }

    @Test
    void severalConsumersCommitTheirOwnPartitions() throws Exception {
        member.route(TestRoutes.of(r -> r.from(uri() + "&consumersCount=" + PARTITIONS)
                        .process(hold)
                        .process(save)))
                .start();
        await().ignoreExceptions().until(() -> kafka.readers(name) == PARTITIONS);
        for (int record = 0; record < RECORDS.size(); record++) {
            kafka.send(name, record % PARTITIONS, RECORDS.get(record));
        }

        await().until(() -> kafka.committed(name) == 7); // all but 5, and 8 behind it
        mayGoOn.complete(null);

        awaitAllCommitted();
        assertThat(saved.entries()).containsExactlyInAnyOrderElementsOf(RECORDS);
    }

    @Test
    void theNextLeaderReadsAPartitionThatHadNoRecord() throws Exception {
        mayGoOn.complete(null);
        start(r -> source(r).process(save));
        awaitAllCommitted();
        member.close();
        kafka.send(name, 1, "between two leaders");

        try (TestMember next = TestMember.of(nodes, "b")) {
            next.route(TestRoutes.of(r -> source(r).process(save))).start();

            await().until(() -> saved.has("between two leaders"));
        }
        assertThat(saved.entries()).doesNotHaveDuplicates();
    }

    /** The next leader has another group, so only the repository can tell it where to go on. */
    @Test
    void theNextLeaderGoesOnBehindTheOffsetInTheRepository() throws Exception {
        var offsets = new MemoryStateRepository() {
            @Override
            protected void doStop() {} // it stands for a table, which outlives a member
        };
        String uri = uri() + "&offsetRepository=#offsets";
        member.context.getRegistry().bind("offsets", offsets);
        start(r -> r.from(uri).process(this::failOnce).process(hold).process(save));
        assertThat(reached).succeedsWithin(PATIENCE);
        assertThat(offsets.getState(name + "/0")).isEqualTo(RECORDS.get(HELD - 1));
        assertThatOnlyFinishedRecordsAreCommitted();
        member.close();
        saved.clear();
        kafka.send(name, 0, "next");
        kafka.send(name, 0, "last");

        try (TestMember next = TestMember.of(nodes, "b")) {
            next.context.getRegistry().bind("offsets", offsets);
            next.route(TestRoutes.of(r ->
                            r.from(uri.replace("groupId=", "groupId=other-")).process(save)))
                    .start();

            await().until(() -> saved.has("last"));
        }
        assertThat(saved.entries()).containsExactly("next", "last");
    }

    /** Each leader stops amid a record, with more of them waiting. */
    @Test
    void leadersTakeOverFromEachOtherWithoutALossOrARepeat() throws Exception {
        List<String> sent = new ArrayList<>();
        List<TestMember> members = new ArrayList<>();
        try {
            for (String id : List.of("first", "second", "third")) {
                members.add(memberThatHoldsUntilItStops(id, uri()));
                if (members.size() > 1) {
                    members.get(members.size() - 2).close();
                }
                for (int record = 0; record < RECORDS.size(); record++) {
                    sent.add(id + " " + record);
                    kafka.send(name, record % PARTITIONS, id + " " + record);
                }
                await().until(() -> saved.has(id + " " + HELD));
            }
            mayGoOn.complete(null);

            await().until(() -> kafka.committed(name) == sent.size());
        } finally {
            members.forEach(TestMember::close);
        }
        assertThat(saved.entries()).containsExactlyInAnyOrderElementsOf(sent);
    }

    private TestMember memberThatHoldsUntilItStops(String id, String uri) throws Exception {
        TestMember holder = TestMember.of(nodes, id);
        return holder.route(TestRoutes.of(r -> r.from(uri)
                        .routePolicy(new RedlockLeadershipPolicy())
                        .process(save)
                        .filter(r.body().isEqualTo(id + " " + HELD))
                        .process(record -> await().until(() -> holder.context.isStopping() || mayGoOn.isDone()))))
                .start();
    }

    private String uri() {
        return "master:orders:kafka:%s?groupId=%s&brokers=%s&pollTimeoutMs=500&breakOnFirstError=true&%s&autoOffsetReset=earliest"
                .formatted(name, name, kafka.address, KafkaBroker.COMMITS_ITSELF);
    }

    private RouteDefinition source(RouteBuilder routes) {
        return routes.from(uri()).routePolicy(new RedlockLeadershipPolicy());
    }

    /** Sends the records first, so that one poll has them all. */
    private void start(LambdaRouteBuilder routes) throws Exception {
        for (String record : RECORDS) {
            kafka.send(name, 0, record);
        }
        member.route(TestRoutes.of(routes)).start();
    }

    private static boolean isHeld(Exchange record) {
        return RECORDS.get(HELD).equals(record.getMessage().getBody(String.class));
    }

    private void failOnce(Exchange record) {
        if (isHeld(record) && !hasFailed.getAndSet(true)) {
            record.setException(new IllegalStateException("once"));
        }
    }

    private void assertThatOnlyFinishedRecordsAreCommitted() throws Exception {
        assertThat(reached).succeedsWithin(PATIENCE);
        assertThat(kafka.committed(name)).isEqualTo(HELD);
        mayGoOn.complete(null);
        awaitAllCommitted();
        assertThat(saved.entries()).isEqualTo(RECORDS);
    }

    private void awaitAllCommitted() {
        await().until(() -> kafka.committed(name) == RECORDS.size());
    }
}
