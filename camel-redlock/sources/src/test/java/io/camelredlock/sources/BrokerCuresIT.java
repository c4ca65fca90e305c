// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.manual.Mqtt3Subscriber;
import io.camelredlock.manual.Mqtt5Subscriber;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.retry.ImmediateRequeueMessageRecoverer;

/**
 * Runs the cures of the findings about Kafka, RabbitMQ and MQTT on a calm day, with a bad item, and through a lost
 * lease.
 */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
final class BrokerCuresIT {

    @TempDir
    Path folder;

    @TempDir
    Path server;

    private final List<CachingConnectionFactory> factories = new ArrayList<>();

    @AfterEach
    void closeConnections() {
        factories.forEach(CachingConnectionFactory::destroy);
    }

    @Test
    void kafkaGoesOnAfterABadRecordAndLosesNoGoodOne() throws Exception {
        try (KafkaBroker kafka = KafkaBroker.withDefaults(server);
                CureRun run = new CureRun(folder)) {
            kafka.create(List.of("orders"));
            String uri = "kafka:orders?groupId=billing&brokers=" + kafka.address
                    + "&autoOffsetReset=earliest&breakOnFirstError=true&pollOnError=RECONNECT&"
                    + KafkaBroker.COMMITS_ITSELF;

            run.sendingWith(item -> kafka.send("orders", item))
                    .start(r -> run.addWork(r.from("master:orders:" + uri)))
                    .awaitSubscription()
                    .assertThatNothingIsLost();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rabbitMqLosesNothingAndOverlapsOnlyWithAPrefetch(boolean prefetches) throws Exception {
        try (RabbitBroker rabbit = new RabbitBroker(server);
                CureRun run = new CureRun(folder)) {
            rabbit.create("orders");
            CachingConnectionFactory connections = rabbit.newConnections();
            factories.add(connections);
            LambdaRouteBuilder routes = r -> {
                r.bindToRegistry("rabbit", connections);
                r.bindToRegistry("requeue", requeue());
                run.addWork(
                        r.from("master:orders:spring-rabbitmq:default?queues=orders&autoDeclare=false&retry=#requeue"
                                + (prefetches ? "" : "&prefetchCount=1")));
            };
            run.sendingWith(item -> rabbit.send("orders", item));

            (prefetches ? run.start(routes, "rabbitmq-prefetches") : run.start(routes)).assertThatNothingIsLost();

            assertThat(run.begunBesideSuccessor.stream().anyMatch(item -> item > CureRun.CUT))
                    .isEqualTo(prefetches);
        }
    }

    static Object requeue() {
        return RetryInterceptorBuilder.stateless()
                .recoverer(new ImmediateRequeueMessageRecoverer())
                .build();
    }

    @Test
    void mqtt5WithManualAcknowledgementsLosesNothing() throws Exception {
        try (Mosquitto broker = new Mosquitto(server);
                CureRun run = new CureRun(folder)) {
            run.sendingWith(item -> broker.publish("readings", item)).start(r -> {
                r.getContext().addComponent("paho-mqtt5", new Mqtt5Subscriber());
                run.addWork(r.from("master:orders:paho-mqtt5:readings?clientId=billing&cleanStart=false&qos=1"
                        + "&sessionExpiryInterval=86400&manualAcksEnabled=true&brokerUrl=" + broker.url()));
            });

            run.awaitSubscription().assertThatNothingIsLost();
        }
    }

    /** With the guide's component, the broker keeps what a lost lease has cut before the queue. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mqtt3ForwardsToAQueueAndLosesNothing(boolean hangsBeforeQueue) throws Exception {
        JmsBroker queue = new JmsBroker();
        queue.start();
        try (Mosquitto broker = new Mosquitto(server);
                CureRun run = new CureRun(folder)) {
            LambdaRouteBuilder routes = r -> {
                r.getContext().addComponent("paho", new Mqtt3Subscriber());
                r.getContext().addComponent("jms", queue.component());
                r.from("master:orders:paho:readings?clientId=billing&cleanSession=false&qos=1&brokerUrl="
                                + broker.url())
                        .process(hangsBeforeQueue ? run::check : message -> {})
                        .convertBodyTo(String.class)
                        .to("jms:work");
                run.addWork(r.from("jms:work?" + JmsCuresIT.TRANSACTED));
            };
            run.sendingWith(item -> broker.publish("readings", item))
                    .start(routes, "mqtt-no-redelivery")
                    .awaitSubscription();

            run.assertThatNothingIsLost();
        } finally {
            queue.stop();
        }
    }
}
