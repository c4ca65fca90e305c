// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.model.RouteDefinition;
import org.elasticmq.rest.sqs.SQSRestServer;
import org.elasticmq.rest.sqs.SQSRestServerBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Orders from SQS meet an outage that outlasts their visibility time-out. ElasticMQ plays SQS. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
class SqsHoldBackIT {

    private static final List<String> ORDERS = List.of("1", "2", "3", "4", "5");

    private static SQSRestServer server;
    private static SqsClient sqs;

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember a = TestMember.of(nodes, "a");
    private final TestMember b = TestMember.of(nodes, "b");
    private final Journal received = new Journal();
    private final Journal done = new Journal();

    /** The client is told everything that it would otherwise ask AWS. */
    @BeforeAll
    static void startQueues() {
        server = SQSRestServerBuilder.withInterface("127.0.0.1")
                .withDynamicPort()
                .start();
        sqs = SqsClient.builder()
                .endpointOverride(URI.create("http://127.0.0.1:"
                        + server.waitUntilStarted().localAddress().getPort()))
                .region(Region.EU_WEST_1)
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("dummy", "dummy")))
                .build();
    }

    @AfterAll
    static void stopQueues() {
        sqs.close();
        server.stopAndWait();
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
        nodes.close();
    }

    @Test
    void withDefaultOptionsAWaitEndsBeforeItsOrderComesAgain() throws Exception {
        runEachOnce("plain", "", List.of(a, b), route -> route.to("direct:work"));

        assertThat(received.count("1")).isGreaterThan(1);
    }

    @Test
    void theTimeOutOfABatchCountsFromItsArrival() throws Exception {
        runEachOnce(
                "batch",
                "&maxMessagesPerPoll=5",
                List.of(a, b),
                route -> route.to("redlock:batch?synchronous=true").to("direct:work"));
    }

    @Test
    void aConsumerThatExtendsTheTimeOutWaitsOn() throws Exception {
        runEachOnce(
                "extended",
                "&visibilityTimeout=30&extendMessageVisibility=true",
                List.of(a, b),
                route -> route.to("direct:work"));

        assertThat(received.entries()).hasSameSizeAs(ORDERS);
    }

    @Test
    void aRouteThatWouldLoseTheOrderWaitsOnAndBlocksItsConsumer() throws Exception {
        runEachOnce(
                "caught",
                "",
                List.of(a),
                route ->
                        route.doTry().to("direct:work").doCatch(Exception.class).process(done.step("lost")));
    }

    @Test
    void theCopyOfADeletedOrderWaitsOn() throws Exception {
        runEachOnce("tapped", "", List.of(a), route -> route.wireTap("direct:work"));
    }

    /** On another thread, the order would leave its consumer free to receive copies of it. */
    @Test
    void anOrderWhoseAdoptionMeetsTheOutageBlocksItsConsumerToo() throws Exception {
        String queue = sqs.createQueue(request -> request.queueName("handed")).queueUrl();
        a.context.getRegistry().bind("sqs", sqs);
        a.addService()
                .route(TestRoutes.of(r -> r.from("aws2-sqs:handed?amazonSQSClient=#sqs")
                        .process(order -> received.write(Thread.currentThread().getName()))
                        .doTry()
                        .to("redlock:order?operation=adoptOrAcquire&handoverHeader=")
                        .process(order -> done.write(Thread.currentThread().getName()))
                        .doCatch(Exception.class)
                        .process(done.step("lost"))))
                .start();
        Redlock engine = a.service.redlock();
        String text = engine.acquire(engine.request("order")).orElseThrow().handover(Duration.ofSeconds(5));
        nodes.get(0).freeze();
        await().until(() -> !engine.hasQuorum());

        sqs.sendMessage(request -> request.queueUrl(queue).messageBody(text));
        await().until(() -> engine.waiters() == 1);
        nodes.get(0).thaw();

        await().until(() -> !done.entries().isEmpty());
        assertThat(done.entries()).isEqualTo(received.entries());
    }

    private void runEachOnce(String name, String options, List<TestMember> members, Consumer<RouteDefinition> steps)
            throws Exception {
        String queue = sqs.createQueue(request -> request.queueName(name)).queueUrl();
        ORDERS.forEach(
                order -> sqs.sendMessage(request -> request.queueUrl(queue).messageBody(order)));
        nodes.get(0).freeze();
        for (TestMember member : members) {
            member.context.getRegistry().bind("sqs", sqs);
            member.addService()
                    .route(TestRoutes.of(r -> {
                        steps.accept(r.from("aws2-sqs:" + name + "?amazonSQSClient=#sqs" + options)
                                .process(order ->
                                        received.write(order.getMessage().getBody(String.class))));
                        r.from("direct:work")
                                .toD("redlock:order-${body}")
                                .process(order -> done.write(order.getMessage().getBody(String.class)));
                    }))
                    .start();
        }
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> !received.entries().isEmpty());
        await().during(Duration.ofSeconds(35))
                .atMost(PATIENCE.multipliedBy(2))
                .until(() -> done.entries().isEmpty());

        nodes.get(0).thaw();

        await().atMost(PATIENCE.multipliedBy(2))
                .until(() -> isEmpty(queue)
                        && members.stream()
                                .allMatch(member ->
                                        member.context.getInflightRepository().size() == 0));
        assertThat(done.entries()).containsExactlyInAnyOrderElementsOf(ORDERS);
    }

    private static boolean isEmpty(String queue) {
        return sqs
                .getQueueAttributes(request -> request.queueUrl(queue)
                        .attributeNames(
                                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES,
                                QueueAttributeName.APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE))
                .attributes()
                .values()
                .stream()
                .allMatch("0"::equals);
    }
}
