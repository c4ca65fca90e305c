// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.benchmarks.routes.Postgres;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.admin.findings.StoredGroups;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import javax.sql.DataSource;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.Builder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;

/** Follows both cures of {@code followers-send-groups} on PostgreSQL, with the pool and transactions of Spring Boot. */
@Tag("slow")
@Tag("scenario")
final class BootAggregatorIT {

    private static final List<String> FINDING = List.of("work:followers-send-groups");

    private final RedisNodes nodes = RedisNodes.start(1);
    private final Journal journal = new Journal();
    private final CountDownLatch workMayEnd = new CountDownLatch(1);
    private final Deque<ConfigurableApplicationContext> members = new ArrayDeque<>();
    private String database = "";

    @TempDir
    Path inbox;

    @BeforeEach
    void startDatabase() throws IOException {
        database = Postgres.url(Postgres.start().orElseThrow(() -> new IOException("PostgreSQL is not installed")));
    }

    @AfterEach
    void stop() {
        workMayEnd.countDown();
        try (nodes) {
            members.forEach(ConfigurableApplicationContext::close);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerSendsTheRunningBatchAgainUnlessItSkipsRepeats(boolean isCured) throws Exception {
        Function<AggregateDefinition, ProcessorDefinition<?>> bySize = batch -> isCured
                ? batch.completionSize(2)
                        .idempotentConsumer(Builder.simple("${exchangeId}"), new RedlockIdempotentRepository("batches"))
                : batch.completionSize(2);
        CamelContext leader = start("a", "groups", bySize);
        order("1");
        order("2");
        await().until(() -> journal.has("a begins"));

        start("b", "groups", bySize);
        await().until(() -> journal.has("b recovers"));
        workMayEnd.countDown();
        await().until(() -> journal.has("a confirms") && journal.has("b confirms"));

        assertThat(journal.count("sent 1,2")).isEqualTo(isCured ? 1 : 2);
        assertThat(Findings.of(leader)).isEqualTo(isCured ? List.of() : FINDING);
    }

    @Test
    void withOwnTablesEachLeaderSendsItsGroups() throws Exception {
        workMayEnd.countDown();
        start("a", "groups_a", batch -> batch.completionInterval(3_600_000).forceCompletionOnStop());
        order("1");
        order("2");
        CamelContext follower =
                start("b", "groups_b", batch -> batch.completionInterval(200).forceCompletionOnStop());
        order("3");

        members.removeLast().close();
        order("4");

        await().until(() -> journal.has("b confirms"));
        assertThat(journal.entries())
                .filteredOn(entry -> entry.startsWith("sent"))
                .containsExactly("sent 1,2,3", "sent 4");
        assertThat(Findings.of(follower)).isEqualTo(FINDING);
    }

    private CamelContext start(String name, String table, Function<AggregateDefinition, ProcessorDefinition<?>> rest) {
        Map<String, String> properties = LeaderChangeDrill.properties(nodes.addresses());
        properties.put("camel.cluster.redlock.key-prefix", "redlock:");
        properties.put(SpringBoot.DATABASE, database);
        properties.put("spring.artemis.embedded.enabled", "false");
        properties.put("spring.main.banner-mode", "off");
        SpringApplication boot = new SpringApplication(SpringBoot.Shop.class);
        boot.addInitializers((GenericApplicationContext beans) -> beans.registerBean(
                RouteBuilder.class,
                () -> TestRoutes.of(r -> rest.apply(r.from("master:orders:file:" + inbox + "?delete=true&delay=50")
                                .routeId("work")
                                .convertBodyTo(String.class)
                                .aggregate(r.constant("all"), StoredGroups::join)
                                .aggregationRepository(groups(beans, name, table)))
                        .process(journal.workUntil(workMayEnd, name))
                        .process(batch ->
                                journal.write("sent " + batch.getMessage().getBody())))));
        members.push(
                boot.run(properties.entrySet().stream().map(each -> "--" + each).toArray(String[]::new)));
        return members.element().getBean(CamelContext.class);
    }

    private StoredGroups groups(BeanFactory beans, String member, String table) {
        PlatformTransactionManager transactions = beans.getBean(PlatformTransactionManager.class);
        return new StoredGroups(transactions, beans.getBean(DataSource.class), table, member, journal);
    }

    /** Camel ignores a file whose name begins with a dot. */
    private void order(String order) throws IOException {
        Path file = Files.move(Files.writeString(inbox.resolve(".part"), order), inbox.resolve(order));
        await("the order " + order).until(() -> Files.notExists(file));
    }
}
