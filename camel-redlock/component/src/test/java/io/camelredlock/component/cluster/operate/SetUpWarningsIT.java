// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.options.CapturedLog;
import io.camelredlock.manual.BatchesRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.Builder;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRouteController;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.processor.aggregate.MemoryAggregationRepository;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The start warns of clustered routes that lose or repeat work at a pause or stop, and the advice of each warning cures
 * that.
 */
@Isolated
@Tag("slow")
@Tag("camel-contract")
final class SetUpWarningsIT extends OperatedMembers {

    private static final String DAILY = "?cron=0+0+4+*+*+?";
    private static final String GROUPS = "completes no group";
    private static final String TICKS = "makes up old ticks";
    private static final String CALLER = "before its caller";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @TempDir
    Path inbox;

    @Test
    void theStartWarnsOfAnAggregatorThatDropsItsGroups() throws Exception {
        startAsFollower(r -> {
            batches(batches(master(r, "twice", "direct:a"))).stop();
            batches(policy(r, "policy", "direct:b").split(r.body()))
                    .completionTimeout(2_000)
                    .stop();
            batches(master(r, "named", "direct:c"))
                    .aggregationRepository(new MemoryAggregationRepository())
                    .stop();
            batches(master(r, "forces", "direct:d")).forceCompletionOnStop().stop();
            batches(master(r, "waits", "direct:e")).completeAllOnStop().stop();
            batches(master(r, "own", "direct:f"))
                    .aggregationRepository(new MemoryAggregationRepository() {})
                    .stop();
            batches(master(r, "lastPart", "direct:g").split(r.body()))
                    .eagerCheckCompletion()
                    .completionPredicate(r.exchangeProperty(Exchange.SPLIT_COMPLETE))
                    .stop();
            batches(master(r, "allParts", "direct:h").split(r.body()))
                    .completionSize(r.simple("${exchangeProperty.CamelSplitSize}"))
                    .stop();
            batches(r.from("direct:unclustered")).stop();
        });

        assertThat(warnedOf(GROUPS)).containsExactlyInAnyOrder("twice", "policy", "named");
    }

    @Test
    void groupsThatMayEndWithTheirItemOrPollGetNoWarning() throws Exception {
        startAsFollower(r -> {
            batches(master(r, "counted", "direct:a").split(r.body()))
                    .completionSize(r.header("lines"))
                    .stop();
            batches(master(r, "lambda", "direct:b").split(r.body()))
                    .completionPredicate(part -> true)
                    .stop();
            batches(master(r, "timed", "direct:c").split(r.body()))
                    .completionPredicate(part -> true)
                    .completionTimeout(2_000)
                    .stop();
            batches(master(r, "unsplit", "direct:d"))
                    .completionSize(r.header("lines"))
                    .stop();
            for (ShutdownRunningTask task : ShutdownRunningTask.values()) {
                master(r, task.name(), "file:" + inbox.resolve(task.name()))
                        .shutdownRunningTask(task)
                        .aggregate(r.constant(true), AggregationStrategies.groupedBody())
                        .completionFromBatchConsumer()
                        .stop();
            }
        });

        assertThat(warnedOf(GROUPS)).containsExactlyInAnyOrder("timed", "unsplit", "CompleteCurrentTaskOnly");
    }

    @Test
    void theStartWarnsOfQuartzUnderThePolicy() throws Exception {
        startAsFollower(r -> {
            policy(r, "daily", "quartz:a" + DAILY).stop();
            policy(r, "cron", "cron:b?schedule=0+0+4+*+*+?").stop();
            policy(r, "interval", "quartz:c?trigger.repeatInterval=60000&trigger.misfireInstruction=2")
                    .stop();
            policy(r, "locked", "quartz:d" + DAILY).to("redlock:d");
            policy(r, "skips", "quartz:e" + DAILY + "&trigger.misfireInstruction=2")
                    .stop();
            policy(r, "once", "quartz:f" + DAILY).to("direct:once");
            r.from("direct:once").to("redlock:f?operation=oncePerTick");
            master(r, "master", "quartz:g" + DAILY).stop();
            policy(r, "timer", "timer:h").stop();
            r.from("quartz:unclustered" + DAILY).stop();
        });

        assertThat(warnedOf(TICKS)).containsExactlyInAnyOrder("daily", "cron", "interval", "locked");
    }

    @Test
    void theStartWarnsOfACalledRouteUnderThePolicy() throws Exception {
        TestMember a = startAsFollower(r -> {
            policy(r, "first", "timer:a")
                    .to("direct:called", "direct:plain", "direct:other", "direct:late", "direct:master");
            policy(r, "second", "timer:b").to("direct:called");
            policy(r, "called", "direct:called").stop();
            r.from("direct:plain").to("direct:deep");
            policy(r, "deep", "direct:deep").stop();
            r.from("direct:other")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("bills"))
                    .stop();
            master(r, "master", "direct:master").stop();
            r.from("direct:unclustered").to("direct:entrance");
            policy(r, "entrance", "direct:entrance").to("direct:entrance");
        });
        assertThat(warnedOf(CALLER)).containsExactlyInAnyOrder("called", "deep");

        a.route(TestRoutes.of(r -> policy(r, "late", "direct:late").stop()));
        assertThat(warnedOf(CALLER)).containsExactlyInAnyOrder("called", "deep", "late");
        a.route(TestRoutes.of(r -> policy(r, "third", "timer:c").to("direct:entrance")));
        assertThat(warnedOf(CALLER)).containsExactlyInAnyOrder("called", "deep", "late", "entrance");
    }

    @Test
    void theStartWarnsOfACalledRouteUnderTheController() throws Exception {
        shop(new ClusteredRouteController());

        assertThat(warnedOf(CALLER)).containsExactly("ship");
    }

    @Test
    @Tag("lengthy")
    void withAFilterAPauseFinishesTheOrder() throws Exception {
        ClusteredRouteController controller = new ClusteredRouteController();
        controller.addFilter((context, id, route) -> !id.equals("ship"));
        Files.writeString(inbox.resolve("order"), "7");
        TestMember a = shop(controller);
        awaitEntry("charge begins");

        admin(a).pause("orders", "maintenance", null);
        soon().until(() -> !ServiceHelper.isStarted(a.context.getRoute("order").getConsumer()));
        workMayEnd.countDown();
        awaitPaused(a, "orders");

        assertThat(journal.entries()).containsExactly("charge begins", "charge ends", "shipped");
        assertThat(inbox.resolve("done/order")).exists();
        assertThat(warnedOf(CALLER)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"master, pause", "master, stop", "policy, pause", "policy, stop"})
    @Tag("lengthy")
    void forcedCompletionStoresTheLastBatch(String how) throws Exception {
        List<String> rows = writeRows();
        String folder = "file:" + inbox + "?move=done&initialDelay=0";
        TestMember a = up(member("a").route(TestRoutes.of(r -> {
            RouteDefinition from = how.startsWith("master") ? master(r, "rows", folder) : policy(r, "rows", folder);
            batches(from.split(r.body().tokenize("\n")))
                    .forceCompletionOnStop()
                    .split(r.body())
                    .process(this::store);
        })));
        soon().until(() -> Files.exists(inbox.resolve("done/rows")));

        if (how.endsWith("pause")) {
            admin(a).pause("orders", "maintenance", null);
            awaitPaused(a, "orders");
        } else {
            a.close();
        }

        assertThat(journal.entries()).isEqualTo(rows);
    }

    @Test
    void theManualsRouteStoresAllBatchesBeforeItMovesTheFile() throws Exception {
        List<String> rows = writeRows();
        List<Boolean> wasInInbox = new CopyOnWriteArrayList<>();
        useNodes(1);
        TestMember a = member("a");
        a.context.getPropertiesComponent().addInitialProperty("inbox", inbox.toString());
        a.context.getRegistry().bind("importer", (Processor) batch -> {
            store(batch);
            workMayEnd.await();
            wasInInbox.add(Files.exists(inbox.resolve("rows")));
        });
        up(a.route(new BatchesRoute()));
        awaitEntry("row 0");

        admin(a).pause("inbox", "maintenance", null);
        workMayEnd.countDown();
        awaitPaused(a, "inbox");

        assertThat(journal.entries()).isEqualTo(rows);
        assertThat(wasInInbox).containsExactly(true, true);
        assertThat(inbox.resolve("done/rows")).exists();
        assertThat(warnedOf(GROUPS)).isEmpty();
    }

    @Test
    @Tag("lengthy")
    void onlyThePolicyMakesUpTheTicksOfAPause() throws Exception {
        String often = "?cron=*+*+*+*+*+?";
        Processor note = tick -> journal.write(tick.getFromRouteId() + " "
                + tick.getMessage()
                        .getHeader("scheduledFireTime", Date.class)
                        .toInstant()
                        .getEpochSecond());
        TestMember a = up(member("a").route(TestRoutes.of(r -> {
            policy(r, "policy", "quartz:a" + often).process(note).process(journal.step("policy"));
            policy(r, "young", "quartz:d" + often + "&trigger.misfireInstruction=2")
                    .process(note);
            master(r, "master", "quartz:b" + often).process(note).process(journal.step("master"));
            r.from("quartz:c" + often)
                    .routeId("once")
                    .to("redlock:orders?operation=oncePerTick")
                    .process(note)
                    .process(journal.step("once"));
        })));
        List.of("policy", "master", "once").forEach(this::awaitMore);
        admin(a).pause("orders", "maintenance", null);
        awaitPaused(a, "orders");
        journal.clear();
        String missed = " " + (Instant.now().getEpochSecond() + 1);
        assertNoWorkFor(Duration.ofSeconds(4));

        admin(a).resume("orders");

        List.of("policy", "master", "once").forEach(this::awaitMore);
        awaitEntry("policy" + missed);
        awaitEntry("young" + missed); // To Quartz, a tick within its misfireThreshold has not misfired.
        assertThat(journal.entries()).doesNotContain("master" + missed, "once" + missed);
    }

    private TestMember shop(ClusteredRouteController controller) throws Exception {
        TestMember a = member("a");
        controller.setNamespace("orders");
        a.addService().context.setRouteController(controller);
        return up(a.route(TestRoutes.of(r -> {
            r.from("direct:ship").routeId("ship").process(journal.step("shipped"));
            r.from("file:" + inbox + "?move=done")
                    .routeId("order")
                    .process(journal.workUntil(workMayEnd, "charge"))
                    .to("direct:ship");
        })));
    }

    /** A follower starts no route, and must warn all the same. */
    private TestMember startAsFollower(LambdaRouteBuilder routes) throws Exception {
        member("leader").start().leading("orders");
        return member("a").route(TestRoutes.of(routes)).start();
    }

    private static RouteDefinition master(RouteBuilder r, String id, String uri) {
        return r.from("master:orders:" + uri).routeId(id);
    }

    private static RouteDefinition policy(RouteBuilder r, String id, String uri) throws Exception {
        return r.from(uri).routeId(id).routePolicy(ClusteredRoutePolicy.forNamespace("orders"));
    }

    private static AggregateDefinition batches(ProcessorDefinition<?> before) {
        return before.aggregate(Builder.constant(true), AggregationStrategies.groupedBody())
                .completionSize(100);
    }

    private List<String> writeRows() throws IOException {
        List<String> rows =
                IntStream.range(0, 165).mapToObj(row -> "row " + row).toList();
        Files.write(inbox.resolve("rows"), rows);
        return rows;
    }

    private void store(Exchange rows) {
        rows.getMessage().getBody(String.class).lines().forEach(journal::write);
    }

    private List<String> warnedOf(String fault) {
        assertThat(log.text()).doesNotContain("could not be checked");
        return log.text()
                .lines()
                .filter(line -> line.contains(fault))
                .map(line -> line.replaceFirst(".*Route '(\\w+)'.*", "$1"))
                .toList();
    }
}
