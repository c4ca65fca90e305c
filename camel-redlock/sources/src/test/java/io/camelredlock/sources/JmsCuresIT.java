// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.camel.CamelContext;
import org.apache.camel.ExchangePattern;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.jms.connection.CachingConnectionFactory;

/** Runs the cures of early-acknowledgement and jms-topic-not-durable on Artemis. Its dead letters count as rejected. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class JmsCuresIT {

    private static final String DEFAULT = "acknowledgementModeName=AUTO_ACKNOWLEDGE";
    private static final String CLIENT = "acknowledgementModeName=CLIENT_ACKNOWLEDGE";
    static final String TRANSACTED = "transacted=true&lazyCreateTransactionManager=false";

    private final JmsBroker broker = new JmsBroker();
    private final CamelContext partner = new DefaultCamelContext();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> closers = new ConcurrentLinkedQueue<>();
    private final String address;
    private final CureRun run;

    JmsCuresIT(@TempDir Path folder) throws Exception {
        run = new CureRun(folder);
        broker.start();
        broker.keepDeadLetters();
        address = "tcp://127.0.0.1:" + broker.listen();
        partner.addComponent("jms", broker.component());
        RouteBuilder.addRoutes(partner, r -> {
            r.from("jms:DLQ").to("file:" + folder.resolve("rejected"));
            r.from("jms:payments")
                    .process(request -> requests.add(request.getMessage().getBody(String.class)));
        });
        partner.start();
    }

    @AfterEach
    void stop() throws Exception {
        run.close();
        closers.forEach(Runnable::run);
        partner.close();
        broker.stop();
    }

    @ParameterizedTest
    @CsvSource({"plain, true", "pooled, false", "caching, false"})
    void aTransactionLosesNothingAndGetsRepliesThroughAnotherFactory(String connections, boolean isAsync)
            throws Exception {
        sendingTo("jms:orders").startWithoutHandler(r -> {
            r.getContext().addComponent("other", component("plain"));
            run.addWork(from(r, connections, "orders?asyncConsumer=" + isAsync + "&" + TRANSACTED)
                    .to(ExchangePattern.InOut, "other:payments"));
        });

        run.assertThatNothingIsLost();
    }

    @Test
    void aRequestThatJoinsTheTransactionNeverLeaves() throws Exception {
        sendingTo("jms:orders")
                .startWithoutHandler(r -> from(r, "plain", "orders?" + TRANSACTED)
                        .to(ExchangePattern.InOut, "jms:payments?requestTimeout=500&disableTimeToLive=true"));

        run.send(1, 1);

        await().atMost(PATIENCE).until(() -> run.rejected().contains("1") || !requests.isEmpty());
        assertThat(requests).isEmpty();
    }

    @Test
    void aClientThatAcknowledgesGetsRepliesAndLosesNothingButRepeatsARequest() throws Exception {
        sendingTo("jms:orders")
                .start(r ->
                        run.addWork(from(r, "plain", "orders?" + CLIENT).to(ExchangePattern.InOut, "jms:payments")));

        run.assertThatNothingIsLost();

        assertThat(requests).filteredOn(Integer.toString(CureRun.CUT)::equals).hasSizeGreaterThan(1);
    }

    /** Artemis counts each recovery of a session as a delivery of the next prefetched message too. */
    @Test
    void withoutAHandlerItsBadMessageTakesAGoodOneAlong() throws Exception {
        partner.createProducerTemplate().sendBody("jms:orders", CureRun.BAD);
        sendingTo("jms:orders").send(1, 2);

        run.startWithoutHandler(
                r -> run.addWork(from(r, "plain", "orders?" + CLIENT).to(ExchangePattern.InOut, "jms:payments")));

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(run.rejected()).contains(CureRun.BAD, "1"));
    }

    /** The lost lease interrupts the recovery of the session, which then returns to its pool with the message. */
    @ParameterizedTest
    @ValueSource(strings = {"pooled", "caching"})
    void itsPoolKeepsTheMessageOfALostLeaseUntilItCloses(String connections) throws Exception {
        sendingTo("jms:orders")
                .start(r -> run.addWork(
                        from(r, connections, "orders?" + CLIENT).to(ExchangePattern.InOut, "jms:payments")));
        run.loseLease();
        assertThat(run.lost()).contains(CureRun.CUT);

        run.first.close();
        closers.remove().run();

        run.awaitAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {TRANSACTED, CLIENT})
    void aDurableTopicLosesNothing(String cure) throws Exception {
        sendingTo("jms:topic:readings")
                .start(r -> run.addWork(
                        from(r, "plain", "topic:readings?clientId=billing&durableSubscriptionName=readings&" + cure)))
                .awaitSubscription()
                .assertThatNothingIsLost();
    }

    @Test
    void aLiveTopicLosesMessagesOnlyAtAChangeOfLeader() throws Exception {
        sendingTo("jms:topic:readings")
                .start(r -> run.addWork(from(r, "plain", "topic:readings?" + TRANSACTED)), "jms-topic-not-durable")
                .awaitSubscription()
                .playCalmDay();

        run.loseLease();

        assertThat(run.lost()).isNotEmpty();
    }

    /** This is why the samples have lazyCreateTransactionManager=false. */
    @Test
    void camelsOwnTransactionManagerSubscribesAnewForEachMessage() throws Exception {
        sendingTo("jms:topic:readings")
                .startWithoutHandler(
                        r -> run.addWork(from(r, "plain", "topic:readings?transacted=true")), "jms-topic-not-durable")
                .awaitSubscription();

        run.send(CureRun.CUT + 1, CureRun.LAST);

        assertThat(run.lost()).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFAULT, TRANSACTED, CLIENT})
    void aCrashLosesTheMessageOnlyByDefault(String options) throws Exception {
        String queue = "orders?" + options;
        Queue<String> printed = new ConcurrentLinkedQueue<>();
        try (RedisNodes redis = RedisNodes.start(1);
                JvmProcess leader = JvmProcess.of(HangingLeader.class)
                        .arguments(redis.addresses(), address, queue)
                        .onLine(printed::add)
                        .start()) {
            sendingTo("jms:orders").send(CureRun.LAST, CureRun.LAST);
            await("the start of a JVM")
                    .atMost(PATIENCE.multipliedBy(3))
                    .until(() -> printed.contains(HangingLeader.HANGS));
            leader.kill();
        }

        run.start(r -> run.addWork(from(r, "plain", "orders?" + CLIENT)));

        assertThat(run.lost().contains(CureRun.LAST)).isEqualTo(options.equals(DEFAULT));
    }

    /** A member in a JVM of its own, which never finishes its first message. */
    public static final class HangingLeader {

        static final String HANGS = "hangs";

        private HangingLeader() {}

        public static void main(String[] arguments) throws Exception {
            TestMember member = TestMember.of(arguments[0], "doomed");
            member.context.addComponent("jms", JmsComponent.jmsComponent(new ActiveMQConnectionFactory(arguments[1])));
            member.route(TestRoutes.of(
                            r -> r.from("master:orders:jms:" + arguments[2]).process(message -> {
                                System.out.println(HANGS);
                                Thread.currentThread().join();
                            })))
                    .start();
            Thread.currentThread().join();
        }
    }

    private CureRun sendingTo(String uri) {
        ProducerTemplate template = partner.createProducerTemplate();
        return run.sendingWith(item -> template.sendBody(uri, item));
    }

    private RouteDefinition from(RouteBuilder r, String connections, String destination) {
        r.getContext().addComponent("jms", component(connections));
        return r.from("master:orders:jms:" + destination);
    }

    /** Spring Boot gives an application the caching factory, or on request the pool. */
    private JmsComponent component(String connections) {
        ActiveMQConnectionFactory plain = new ActiveMQConnectionFactory(address);
        CachingConnectionFactory caching = new CachingConnectionFactory(plain);
        caching.setCacheConsumers(false); // as in Spring Boot
        JmsPoolConnectionFactory pooled = new JmsPoolConnectionFactory();
        pooled.setConnectionFactory(plain);
        closers.add(() -> {
            caching.destroy();
            pooled.stop();
            plain.close();
        });
        return JmsComponent.jmsComponent(
                Map.<String, ConnectionFactory>of("plain", plain, "caching", caching, "pooled", pooled)
                        .get(connections));
    }
}
