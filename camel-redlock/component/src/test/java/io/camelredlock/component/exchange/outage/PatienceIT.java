// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which items wait beyond their timeout. Each route mails first, and has a dead letter channel. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class PatienceIT {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String BUSY = "redlock:busy";
    private static final String DURABLE = "&manualAcksEnabled=true&cleanStart=false&clientId=billing";

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a");
    private final Journal journal = new Journal();

    @TempDir
    Path inbox;

    @AfterEach
    void stop() {
        member.context.getShutdownStrategy().setTimeout(1);
        member.close();
        nodes.close();
    }

    /** It lasts for the default timeout, because any other counts as chosen. */
    @Test
    void aLockThatIsBusyBeyondTheDefaultTimeoutCostsNoItem() throws Exception {
        nodes.get(0).command("SET", BUSY, "of another member");
        start(r -> {
            work(from(r, "queue", "seda:busy").to(BUSY));
            work(from(r, "forgetful", "jms:forgetful").to(BUSY));
            work(from(r, "transacted", "jms:transacted?transacted=true").to(BUSY));
            work(from(r, "folder", "file:" + inbox).to(BUSY));
            work(from(r, "keeping", "seda:keeping").to("redlock:first").to(BUSY));
            RouteDefinition naming = from(r, "naming", "seda:naming");
            naming.onException(LockNotAcquiredException.class).handled(true).process(journal.step("naming saved"));
            work(naming.to(BUSY));
        });
        List.of("seda:busy", "jms:forgetful", "jms:transacted", "seda:keeping", "seda:naming")
                .forEach(this::send);
        await().until(() -> journal.entries().size() == 5);
        Files.createFile(inbox.resolve("order"));

        await().until(() -> journal.count("folder mailed") == 2 && journal.has("keeping dead"));
        nodes.get(0).command("DEL", BUSY);

        await().until(() -> entriesWith(" done").size() == 4);
        assertThat(entriesWith(" done"))
                .containsExactly("folder done", "forgetful done", "queue done", "transacted done");
        assertThat(entriesWith(" dead")).containsExactly("keeping dead");
        assertThat(journal.entries()).containsOnlyOnce("transacted mailed", "naming saved");
    }

    /** The caller's failure shows that the default timeout of the messages is over. */
    @Test
    void aHolderInThisMemberCostsNoMessageOfJmsOrMqtt() throws Exception {
        assumeTrue(Mosquitto.binary().isPresent(), "Mosquitto is not installed");
        CountDownLatch mayReply = new CountDownLatch(1);
        try (Mosquitto broker = new Mosquitto(inbox)) {
            String server = "?qos=1&brokerUrl=" + broker.url();
            start(r -> {
                work(from(r, "acquired", "jms:acquired").to(BUSY));
                work(from(r, "insisting", "jms:insisting").to(BUSY + "?synchronous=true"));
                work(from(r, "requesting", "jms:requesting").to("redlock:import"));
                work(from(r, "mqtt3", "paho:readings" + server).to(BUSY));
                work(from(r, "mqtt5", "paho-mqtt5:readings" + server + DURABLE).to(BUSY));
                work(from(r, "caller", "direct:caller").to(BUSY + "?timeout=33s"));
                r.from("seda:import").to("redlock:import").to(ExchangePattern.InOut, "jms:partner?requestTimeout=5m");
                r.from("jms:partner").process(journal.workUntil(mayReply, "reply"));
            });
            Redlock engine = member.service.redlock();
            Lease own = engine.acquire(engine.request("busy").autoExtend(true)).orElseThrow();
            send("seda:import");
            await().until(() -> journal.has("reply begins"));
            List.of("jms:acquired", "jms:insisting", "jms:requesting").forEach(this::send);
            broker.publish("readings", 1);
            await().until(() -> entriesWith(" mailed").size() == 5);

            send("direct:caller");
            own.release();
            mayReply.countDown();

            await().until(() ->
                    entriesWith(" done").size() + entriesWith(" dead").size() == 6);
            member.context.stop();
            assertThat(entriesWith(" dead")).containsExactly("caller dead");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"?timeout=200ms", "?operation=tryAcquire", ""})
    void anItemThatWouldOnlyBeGivenBackWaitsOutAnOutage(String options) throws Exception {
        if (options.isEmpty()) {
            member.service.setTimeout(200);
        }
        String queue = "jms:outage" + options.length();
        start(r -> {
            work(from(r, "folder", "file:" + inbox + "?delay=50").to("redlock:a" + options));
            work(from(r, "broker", queue + "?transacted=true").to("redlock:b" + options));
            RouteDefinition naming = from(r, "naming", queue + "naming?transacted=true");
            naming.onException(RedlockException.class).handled(true).process(journal.step("naming saved"));
            work(naming.to("redlock:c" + options));
        });

        nodes.get(0).freeze();
        Files.createFile(inbox.resolve("order"));
        send(queue);
        send(queue + "naming");
        await().until(() ->
                journal.has("naming saved") && entriesWith(" mailed").size() >= 3);
        await().during(Duration.ofSeconds(3)).until(() -> entriesWith(" mailed").size() == 3);
        nodes.get(0).thaw();

        await().untilAsserted(() -> assertThat(entriesWith(" done")).containsExactly("broker done", "folder done"));
        assertThat(entriesWith(" mailed")).hasSize(3);
        assertThat(entriesWith(" dead")).isEmpty();
    }

    private RouteDefinition from(RouteBuilder routes, String id, String uri) {
        routes.bindToRegistry(id + "Dead", journal.step(id + " dead"));
        return routes.from(uri)
                .routeId(id)
                .errorHandler(routes.deadLetterChannel("bean:" + id + "Dead"))
                .process(journal.step(id + " mailed"));
    }

    private void work(RouteDefinition route) {
        route.process(journal.step(route.getRouteId() + " done"));
    }

    private void start(LambdaRouteBuilder routes) throws Exception {
        member.context.addComponent("jms", BROKER.component());
        member.addService().route(TestRoutes.of(routes)).start();
    }

    private void send(String uri) {
        member.context.createProducerTemplate().sendBody(uri, "order");
    }

    private List<String> entriesWith(String ending) {
        return journal.entries().stream()
                .filter(entry -> entry.endsWith(ending))
                .sorted()
                .toList();
    }
}
