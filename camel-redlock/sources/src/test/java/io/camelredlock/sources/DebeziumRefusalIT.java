// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.Route;
import org.apache.camel.support.LoggingExceptionHandler;
import org.apache.camel.support.RoutePolicySupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * The only member with the manual's Debezium route loses its lease amid a batch, and must then read on in its next
 * term.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class DebeziumRefusalIT {

    private static final int BATCH = 10;
    private static final int BAD = -1;
    private static final int LISTENER_THREADS = 32;

    private final RedisNodes redis = RedisNodes.start(1);
    private final NodeLinks links = redis.links();
    private final String name = UUID.randomUUID().toString();
    private final TestMember member = TestMember.of(links.addresses(), "only");
    private final Set<Integer> begun = ConcurrentHashMap.newKeySet();
    private final Set<Integer> stored = ConcurrentHashMap.newKeySet();
    private final Map<Integer, CompletableFuture<Void>> hangs = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> refused = new CompletableFuture<>();
    private final TableSource table;
    private int last;
    private boolean handlesEveryException;

    DebeziumRefusalIT(@TempDir Path folder) throws Exception {
        table = new TableSource(folder, "wal_level=logical");
        member.service.setClusterId("shop");
    }

    @AfterEach
    void stop() throws Exception {
        hangs.values().forEach(hang -> hang.complete(null));
        refused.complete(null);
        links.heal();
        try (redis;
                table) {
            member.close();
        }
    }

    @Test
    void theRouteLosesNoRowAndReadsAgainInEachLaterTermAndAfterAPause() throws Exception {
        member.service.setClusterActions(true);
        start("");
        RedlockAdmin admin = new RedlockAdmin(member.context, null, "a test");

        loseLeaseAmidABatch();
        loseLeaseAmidABatch();
        CompletableFuture<Void> hang = hangAmidABatch();
        admin.pause("orders", "maintenance", null);
        await("the stop of the consumer").until(() -> !member.consumes("changes"));
        hang.complete(null);
        await("the pause").until(() -> !member.service.isLeader("orders"));
        admin.resume("orders");
        passRow();
        loseLeaseAmidABatch();

        assertThat(lost()).isEmpty();
        awaitOneThreadOfTheConsumer();
    }

    /** While all threads for listeners are busy, the route hears of the loss a second after the engine. */
    @Test
    void aRefusalBeforeTheStopLeavesNoThreadBehind() throws Exception {
        start("");
        holdListenersUntil(refused.thenRunAsync(() -> {}, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)));

        loseLeaseAmidABatch();

        assertThat(lost()).isEmpty();
        awaitOneThreadOfTheConsumer();
    }

    /** The route skips a loss that is over when it hears of it, and then keeps its consumer. */
    @Test
    void theEngineReadsOnIfTheNextTermBeginsBeforeItsStop() throws Exception {
        start("");
        CompletableFuture<Void> hang = hangAmidABatch();
        CompletableFuture<Void> nextTerm = new CompletableFuture<>();
        holdListenersUntil(nextTerm);
        try {
            links.cut();
            await("the end of the lease").until(() -> !member.service.isLeader("orders"));
            hang.complete(null);
            assertThat(refused).succeedsWithin(PATIENCE);
            links.heal();
            await("the next term").until(() -> member.service.isLeader("orders"));
        } finally {
            nextTerm.complete(null);
        }

        passRow();

        assertThat(lost()).isEmpty();
    }

    /**
     * An open transaction holds up the creation of the slot, and Debezium refuses to stop an engine that is starting.
     */
    @Test
    void anEngineThatOutlivesItsTermEndsAtItsFirstRow() throws Exception {
        DriverManagerDataSource database = new DriverManagerDataSource(table.url());
        try (Connection open = database.getConnection();
                Statement insert = open.createStatement()) {
            open.setAutoCommit(false);
            insert.execute("insert into orders values (" + ++last + ")");
            startWithoutRows("");
            await("the creation of the slot")
                    .until(() -> !new JdbcTemplate(database)
                            .queryForList("select slot_name from pg_replication_slots")
                            .isEmpty());
            links.cut();
            await("the failed stop")
                    .until(() -> MasterRouteShutdown.delegateOf(member.context.getRoute("changes")) == null);
            open.commit();
        }
        assertThat(refused).succeedsWithin(PATIENCE);

        links.heal();
        passRow();

        assertThat(lost()).isEmpty();
    }

    private void holdListenersUntil(CompletableFuture<Void> end) {
        for (int i = 0; i < LISTENER_THREADS; i++) {
            viewsOf(member.service).member().engine().listeners().execute(end::join);
        }
    }

    private void awaitOneThreadOfTheConsumer() {
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                .map(Thread::getName)
                .containsOnlyOnce(name + " DebeziumConsumer"));
    }

    /** The route refuses a row before the first step, so no error handler gets it. */
    @Test
    void aHandlerForEveryExceptionDoesNotTakeTheRefusal() throws Exception {
        handlesEveryException = true;
        start("");

        loseLeaseAmidABatch();

        assertThat(lost()).isEmpty();
    }

    @Test
    void aRowThatFailsForAnotherReasonIsStillSkipped() throws Exception {
        start("");

        table.send(BAD);
        table.send(BAD - 1);
        passRow();

        assertThat(begun).contains(BAD, BAD - 1);
        assertThat(stored).doesNotContain(BAD, BAD - 1);
    }

    /** Debezium would count a refused row as done. */
    @ParameterizedTest
    @ValueSource(strings = {"&exceptionHandler=#own", "&bridgeErrorHandler=true"})
    void aRouteWithItsOwnHandlerRefusesNoRow(String option) throws Exception {
        member.context.getRegistry().bind("own", new LoggingExceptionHandler(member.context, getClass()));
        start(option);

        loseLeaseAmidABatch();

        assertThat(refused).isNotDone();
    }

    private void start(String options) throws Exception {
        startWithoutRows(options);
        passRow();
        passRow(); // the first row may be part of Debezium's snapshot
    }

    private void startWithoutRows(String options) throws Exception {
        // Engines of one prefix wait for each other's MBeans in a JVM.
        String uri = "master:orders:" + Row.of("Debezium").uri().replace("=shop", "=" + name) + options;
        member.context.getExecutorServiceManager().setThreadNamePattern(name + " #name#");
        table.placeholders().forEach(member.context.getPropertiesComponent()::addInitialProperty);
        ProducerTemplate template = member.context.createProducerTemplate();
        member.route(TestRoutes.of(r -> {
            if (handlesEveryException) {
                r.onException(Exception.class).handled(true).log("A row has failed");
            }
            r.from(uri)
                    .routeId("changes")
                    .routePolicy(new RefusalWatch())
                    .process(change -> CompletableFuture.runAsync(
                                    () -> template.send("direct:work", change), Thread::startVirtualThread)
                            .join());
            r.from("direct:work").process(this::store);
        }));
        member.start();
    }

    private void store(Exchange change) throws LeadershipLostException {
        int row = (Integer) change.getMessage().getBody(Map.class).get("id");
        begun.add(row);
        if (row == BAD) {
            throw new IllegalArgumentException("a bad row");
        }
        if (row < BAD) {
            throw new LeadershipLostException("another namespace", "another route");
        }
        hangs.getOrDefault(row, CompletableFuture.completedFuture(null)).join();
        stored.add(row);
    }

    /** Rows keep their order, so no earlier one comes after this. */
    private void passRow() throws SQLException {
        table.send(++last);
        await("row " + last).atMost(PATIENCE.multipliedBy(2)).until(() -> stored.contains(last));
    }

    /** Inserts rows in one transaction, and returns what ends the step of the second. */
    private CompletableFuture<Void> hangAmidABatch() {
        int second = last + 2;
        CompletableFuture<Void> hang = new CompletableFuture<>();
        hangs.put(second, hang);
        new JdbcTemplate(new DriverManagerDataSource(table.url()))
                .update("insert into orders select generate_series(?, ?)", last + 1, last + BATCH);
        last += BATCH;
        await("the step that hangs").until(() -> begun.contains(second));
        return hang;
    }

    private void loseLeaseAmidABatch() throws Exception {
        CompletableFuture<Void> hang = hangAmidABatch();
        links.cut();
        await("the end of the lease").until(() -> !member.service.isLeader("orders"));
        hang.complete(null);
        await("the stop of the consumer").until(() -> !member.consumes("changes"));
        links.heal();
        passRow();
    }

    private List<Integer> lost() {
        return IntStream.rangeClosed(1, last)
                .boxed()
                .filter(row -> !stored.contains(row))
                .toList();
    }

    private final class RefusalWatch extends RoutePolicySupport {

        @Override
        public void onExchangeDone(Route route, Exchange row) {
            if (row.getException(LeadershipLostException.class) != null) {
                refused.complete(null);
            }
        }
    }
}
