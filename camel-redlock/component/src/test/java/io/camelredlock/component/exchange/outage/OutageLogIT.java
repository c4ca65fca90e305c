// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.manual.QueuedOrdersRoute;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.camel.Processor;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What the log says at the start and in an outage. The matrix checks the warnings of its own consumers. */
@Isolated("reads the log")
@Tag("slow")
@Tag("camel-contract")
class OutageLogIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private final CapturedLog log = new CapturedLog();
    private final RedisNodes nodes = RedisNodes.start(3);

    @AfterEach
    void stop() {
        log.close();
        nodes.close();
    }

    @Test
    void theGuidesQueueOutlastsTwoOfThreeNodesWithOneLineAtEachEnd() throws Exception {
        setLevelOfRoom(Level.INFO);
        List<Object> changed = new CopyOnWriteArrayList<>();
        try (TestMember member = TestMember.of(nodes, "a")) {
            member.context.addComponent("jms", BROKER.component());
            member.context.getRegistry().bind("orders", (Processor)
                    order -> changed.add(order.getIn().getHeader("orderId")));
            member.addService().route(new QueuedOrdersRoute()).start();
            nodes.stream().skip(1).forEach(RedisNode::freeze);

            IntStream.range(0, 3)
                    .forEach(id ->
                            member.context.createProducerTemplate().sendBodyAndHeader("jms:orders", "", "orderId", id));
            await().until(() -> !lines("Exchanges wait until Redis").isEmpty());
            nodes.stream().skip(1).forEach(RedisNode::thaw);

            await().untilAsserted(() -> assertThat(changed).containsExactly(0, 1, 2));
            await().until(() -> !lines("The waiting exchanges go on").isEmpty());
        } finally {
            setLevelOfRoom(Level.WARN);
        }
        assertThat(lines("The waiting exchanges go on, after"))
                .singleElement()
                .asString()
                .contains("INFO");
        assertThat(lines("Exchanges wait until Redis")).hasSize(1);
        assertThat(lines("SourceRoutes")).isEmpty();
    }

    @Test
    void theStartNamesTheOptionsOfConsumers(@TempDir Path folder) throws Exception {
        examine(r -> {
            r.from("jms:a").routeId("called").choice().when(r.header("x")).to("direct:lock");
            r.from("direct:lock").toD("redlock:order-${body}?timeout=2s");
            r.from("jms:b?acknowledgementModeName=CLIENT_ACKNOWLEDGE").to("direct:lock");
            r.from("jms:c").to("redlock:a?operation=status");
            r.from("jms:d").log("no feature");
            r.from("file:" + folder + "?preMove=busy").to("direct:lock");
            r.from("file:" + folder + "?moveFailed=bad").to("direct:lock");
            r.from("sql:select 1?onConsumeFailed=select 2").to("direct:lock");
            r.from("sql:select 1?onConsumeBatchComplete=select 2")
                    .routeId("batch")
                    .to("direct:lock");
        });

        assertWarnings(Map.of("called", "transacted=true", "batch", "onConsumeBatchComplete"));
    }

    @Test
    void theStartNamesMqtt() throws Exception {
        String broker = "?brokerUrl=tcp://127.0.0.1:" + FreePorts.next();
        examine(r -> {
            r.from("paho:a" + broker).routeId("mqtt").to("redlock:a");
            r.from("paho:b" + broker).log("no feature");
        });

        assertWarnings(Map.of("mqtt", "Forward it to a queue"));
    }

    @Test
    void theStartNamesRoutesWhoseFailuresAPausedKafkaWouldCommit() throws Exception {
        String topic = "kafka:a?breakOnFirstError=true&brokers=127.0.0.1:" + FreePorts.next();
        examine(r -> {
            r.from(topic)
                    .routeId("clustered")
                    .routePolicy(ClusteredRoutePolicy.forNamespace("n"), new RedlockLeadershipPolicy())
                    .log("work");
            r.from("master:a:" + topic)
                    .routeId("master")
                    .routePolicy(new RedlockLeadershipPolicy())
                    .log("work");
            r.from(topic).routeId("lock").to("redlock:a");
            r.from(topic + "&" + KafkaBroker.COMMITS_ITSELF).to("redlock:a");
            r.from("master:b:" + topic).log("work");
            r.from("master:c:" + topic + "&" + KafkaBroker.COMMITS_ITSELF)
                    .routePolicy(new RedlockLeadershipPolicy())
                    .log("work");
        });

        String advice = KafkaBroker.COMMITS_ITSELF;
        assertWarnings(Map.of("clustered", advice, "master", advice, "lock", advice));
    }

    /** The tests' logger reads its level only once, and has no setter. */
    private static void setLevelOfRoom(Level level) throws ReflectiveOperationException {
        Object logger = LoggerFactory.getLogger("io.camelredlock.component.internal.exchange.outage.WaitingRoom");
        Field current = logger.getClass().getDeclaredField("currentLogLevel");
        current.setAccessible(true);
        current.setInt(logger, level.toInt());
    }

    private void examine(LambdaRouteBuilder routes) throws Exception {
        try (TestMember member = TestMember.of(nodes.get(0).address(), "a")) {
            member.context.addComponent("jms", BROKER.component());
            member.context.getRegistry().bind("database", new DriverManagerDataSource("jdbc:h2:mem:"));
            member.addService().route(TestRoutes.of(routes));
            member.context.getRouteDefinitions().forEach(route -> route.autoStartup(false));
            member.start();
        }
    }

    private void assertWarnings(Map<String, String> byRoute) {
        assertThat(lines("SourceRoutes"))
                .filteredOn(line -> !line.contains("'jta' waits for a lock inside"))
                .hasSize(byRoute.size());
        byRoute.forEach((route, text) -> assertThat(lines("Route '" + route + "' can "))
                .singleElement()
                .asString()
                .contains(text));
    }

    private List<String> lines(String text) {
        return log.lines().stream().filter(line -> line.contains(text)).toList();
    }
}
