// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.quartz.impl.matchers.GroupMatcher;

/** Runs the examples of the manual of the component, in each DSL. */
@Tag("camel-contract")
@Tag("slow")
final class LockExamplesIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private final Journal journal = new Journal();
    private final Main main = new Main();

    /** The trigger of each example, if it needs one, and its locks. */
    private static final Map<LockExamples, String> STARTED_BY = Map.of(
            LockExamples.key, "direct:orders",
            LockExamples.choose, "direct:report",
            LockExamples.several, "direct:transfer",
            LockExamples.block, "direct:stock",
            LockExamples.permits, "direct:call",
            LockExamples.pass, "direct:begin",
            LockExamples.queue, "direct:sell",
            LockExamples.handover, "direct:pick",
            LockExamples.headers, "direct:headers");

    private static final Map<LockExamples, List<String>> LOCKED = Map.of(
            LockExamples.key, List.of("order-7"),
            LockExamples.choose, List.of("report"),
            LockExamples.several, List.of("alice", "bob"),
            LockExamples.block, List.of("article-book"),
            LockExamples.tick, List.of("report"),
            LockExamples.permits, List.of("partner"),
            LockExamples.pass, List.of("case-4"),
            LockExamples.queue, List.of("order-7"),
            LockExamples.handover, List.of("parcel-5"),
            LockExamples.headers, List.of("one", "two"));

    static Stream<Arguments> examples() {
        return Stream.of(LockExamples.values())
                .flatMap(example -> Stream.of("java", "yaml", "xml").map(dsl -> Arguments.of(example, dsl)));
    }

    @BeforeEach
    void configure(RedisNodes nodes, @TempDir Path rejected) {
        main.setInitialProperties(Map.of(
                "camel.component.redlock.nodes",
                nodes.addresses(),
                "camel.component.redlock.key-prefix",
                "redlock:",
                "rejected",
                rejected.toString()));
        main.bind("parcels", new Parcels(journal));
    }

    @AfterEach
    void stop() {
        main.stop();
    }

    @ParameterizedTest(name = "{0} in {1}")
    @MethodSource("examples")
    void anExampleRunsUnderItsLock(LockExamples example, String dsl, RedisNodes nodes) throws Exception {
        main.bind("jms", BROKER.component());
        main.bind("work", (Processor) exchange -> journal.write(locksOf(nodes, example)));
        if (dsl.equals("java")) {
            main.configure().addRoutesBuilder(example.routes());
        } else {
            main.configure().withRoutesIncludePattern("classpath:examples/locks/" + example + "." + dsl);
        }
        main.start();
        LockContext.awaitConnections(main.getCamelContext().getComponent("redlock", RedlockComponent.class));

        String start = STARTED_BY.get(example);
        if (start != null) {
            assertThat(send(start, example).getException()).isNull();
        }
        if (example == LockExamples.tick) {
            strikeTheHour();
        }

        await().until(() -> !journal.entries().isEmpty());
        assertThat(journal.entries())
                .containsOnly(LOCKED.getOrDefault(example, List.of()).toString());
    }

    /** The stored state of the example that hands over. */
    public record Parcels(Journal journal) {

        public boolean isUnpacked() {
            boolean isUnpacked = !journal.has("packs");
            journal.write(isUnpacked ? "finds it unpacked" : "finds it packed");
            return isUnpacked;
        }
    }

    @Test
    void aParcelIsPackedOnceAlthoughAttemptsFailBeforeAndAfterTheWork() throws Exception {
        Iterator<String> attempts =
                List.of("fails early", "packs", "packs again").iterator();
        main.bind("jms", BROKER.component());
        main.bind("work", (Processor) exchange -> {
            if ("pack".equals(exchange.getFromRouteId())) {
                journal.write(attempts.next());
                throw new IllegalStateException("so that the message comes again");
            }
        });
        main.configure().withRoutesIncludePattern("classpath:examples/locks/handover.yaml");
        main.start();
        BROKER.awaitConsumer("pack");

        main.getCamelTemplate().sendBodyAndHeader("direct:pick", "a thing", "parcel", 5);

        await().until(() -> journal.entries().size() >= 4);
        assertThat(journal.entries()).containsExactly("fails early", "finds it unpacked", "packs", "finds it packed");
    }

    @Test
    void aBacklogOfRecurringNamesDrainsIfTheSenderReleases() throws Exception {
        main.bind("jms", BROKER.component());
        main.bind("check", (Processor) exchange -> {});
        main.bind("work", (Processor)
                exchange -> journal.write(exchange.getProperty(RedlockConstants.LEASE, Lease.class)
                        .resources()
                        .get(0)));
        main.configure().addRoutesBuilder(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:deposit")
                        .to("redlock:accounts?lockName=account-${header.account}")
                        .to("bean:check")
                        .to("redlock:accounts?lockName=account-${header.account}&operation=release")
                        .to("jms:book");

                from("jms:book?transacted=true&lazyCreateTransactionManager=false")
                        .to("redlock:accounts?lockName=account-${header.account}")
                        .to("bean:work");
            }
        });
        main.start();
        String receiver = main.getCamelContext().getRoutes().get(1).getRouteId();
        main.getCamelContext().getRouteController().stopRoute(receiver);

        for (int deposit = 0; deposit < 20; deposit++) {
            main.getCamelTemplate().sendBodyAndHeader("direct:deposit", "a sum", "account", deposit % 2);
        }
        assertThat(journal.entries()).isEmpty();
        main.getCamelContext().getRouteController().startRoute(receiver);

        await().until(() -> journal.count("account-0") == 10 && journal.count("account-1") == 10);
    }

    private void strikeTheHour() throws SchedulerException {
        Scheduler scheduler = main.getCamelContext()
                .getComponent("quartz", QuartzComponent.class)
                .getScheduler();
        for (TriggerKey key : scheduler.getTriggerKeys(GroupMatcher.anyGroup())) {
            scheduler.rescheduleJob(
                    key,
                    TriggerBuilder.newTrigger().withIdentity(key).startNow().build());
        }
    }

    private Exchange send(String uri, LockExamples example) throws Exception {
        Map<String, Object> headers =
                Map.of("orderId", 7, "from", "alice", "to", "bob", "article", "book", "case", 4, "parcel", 5);
        return main.getCamelTemplate().request(uri, exchange -> {
            exchange.getMessage().setHeaders(headers);
            exchange.getMessage().setBody(example == LockExamples.headers ? List.of("one", "two") : "a thing");
        });
    }

    /** Returns the example's locks that are held. */
    private static String locksOf(RedisNodes nodes, LockExamples example) {
        return LOCKED.getOrDefault(example, List.of()).stream()
                .filter(name -> nodes.stream()
                                .filter(node -> node.keys("redlock:*").stream()
                                        .anyMatch(key -> key.matches("redlock:" + name + "(#[2-5])?")))
                                .count()
                        >= 2)
                .toList()
                .toString();
    }
}
