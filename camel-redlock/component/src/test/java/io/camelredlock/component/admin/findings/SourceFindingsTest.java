// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static io.camelredlock.component.fixture.TestRoutes.stopConsumerFirst;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.internal.support.routes.ConsumerTable;
import io.camelredlock.component.internal.support.routes.Redelivery;
import io.camelredlock.manual.Mqtt3Subscriber;
import io.camelredlock.manual.Mqtt5Subscriber;
import io.camelredlock.testkit.LeaderChangeDrill;
import jakarta.jms.ConnectionFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.apache.camel.Consumer;
import org.apache.camel.Processor;
import org.apache.camel.Producer;
import org.apache.camel.ShutdownRoute;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.component.kafka.KafkaComponent;
import org.apache.camel.component.paho.mqtt5.PahoMqtt5Component;
import org.apache.camel.support.DefaultEndpoint;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.apache.camel.support.processor.state.MemoryStateRepository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The findings about the consumer of a clustered route. Each route that a test does not expect is a control. */
@Tag("camel-contract")
final class SourceFindingsTest extends RoutesAtRest {

    private static final String FTP = "ftp://" + DeadNodes.dead(2) + "/";

    @Test
    void aPollerRemembersItsFilesInMemory(@TempDir Path folder) throws Exception {
        String file = "file:" + folder + "/";
        RedlockIdempotentRepository shared = new RedlockIdempotentRepository("inbox");
        member.context.getRegistry().bind("shared", shared);
        member.context.getRegistry().bind("memory", new MemoryIdempotentRepository());

        assertThat(findingsOf(r -> {
                    led(r, "noop", file + "a?noop=true");
                    underPolicy(r, "policy", file + "b?noop=true");
                    led(r, "own", file + "c?noop=true&idempotentRepository=#memory");
                    led(r, "remote", FTP + "a?idempotent=true");

                    r.from(file + "d?noop=true").log("not clustered");
                    led(r, "moves", file + "e?idempotent=true");
                    led(r, "rereads", file + "f?noop=true&idempotent=false");
                    led(r, "shares", file + "g?noop=true&idempotentRepository=#shared");
                    led(r, "skips", file + "h?noop=true")
                            .idempotentConsumer(r.body(), shared)
                            .log("once");
                    led(r, "deletes", FTP + "b?idempotent=true&delete=true");
                    led(r, "archives", FTP + "c?idempotent=true&move=done");
                }))
                .filteredOn(found -> found.endsWith(":files-remembered-in-memory") || found.endsWith(":unchecked"))
                .map(found -> found.split(":", 2)[0])
                .containsExactly("noop", "own", "policy", "remote");
    }

    @Test
    void camelCannotSuspendAConsumer() throws Exception {
        Properties properties = new Properties();
        properties.setProperty("stop", "Defer");
        member.context.getPropertiesComponent().setInitialProperties(properties);
        member.context.addEndpoint("unknown://feed", new Unknown());
        String acknowledging = "?manualAcksEnabled=true&cleanStart=false&qos=1";

        assertThat(findingsOf(r -> {
                    led(r, "master", "paho:a").resequence(r.body()).log("sorted");
                    underPolicy(r, "policy", "paho:b");
                    led(r, "unknown", "unknown://feed").resequence(r.body()).log("sorted");
                    led(r, "batch", "paho-mqtt5:c" + acknowledging)
                            .aggregate(r.constant(1), AggregationStrategies.groupedBody())
                            .completionSize(9)
                            .forceCompletionOnStop()
                            .log("batch");
                    led(r, "quartz", "quartz:a?cron=0+0+3+*+*+?");

                    r.from("paho:d").log("not clustered");
                    led(r, "stops-first", "unknown://feed");
                    led(r, "redelivers", "paho-mqtt5:e" + acknowledging);
                    led(r, "first", "paho:f").routePolicy(stopConsumerFirst());
                    led(r, "defers", "paho:g").shutdownRoute("{{stop}}");
                    underPolicy(r, "defers-too", "paho:h").shutdownRoute(ShutdownRoute.Defer);
                    underPolicy(r, "listens", "redlock:orders");
                    for (String uri :
                            List.of("timer:a", "scheduler:a", "seda:a", "direct:a", "kafka:a", "jms:a", FTP)) {
                        led(r, uri.split(":", 2)[0], uri);
                    }
                }))
                .filteredOn(found -> found.endsWith(":unsuspendable-consumer") || found.endsWith(":unchecked"))
                .map(found -> found.split(":", 2)[0])
                .containsExactly("batch", "master", "policy", "unknown");
        assertThat(cureOf("master"))
                .contains("RedlockLeadershipPolicy with stopConsumerFirst", LeaderChangeDrill.class.getName());
        assertThat(cureOf("policy")).containsSubsequence("by master:", "stopConsumerFirst");
    }

    @Test
    void anMqttSubscriberStopsFirstUnlessItsItemsAreCollected() throws Exception {
        assertThat(findingsOf(r -> {
                    r.from("direct:sort").resequence(r.body()).log("sorted");
                    led(r, "calls", "paho:a").to("direct:sort");

                    led(r, "plain", "paho:b");
                    led(r, "five", "paho-mqtt5:c");
                    led(r, "chooses", "paho:d").routePolicy(stopConsumerFirst()).to("direct:sort");
                }))
                .filteredOn(found -> found.endsWith(":unsuspendable-consumer") || found.endsWith(":unchecked"))
                .containsExactly("calls:unsuspendable-consumer");
    }

    @Test
    void aWebSocketClientNeedsAnotherCure() throws Exception {
        findingsOf(r -> {
            led(r, "socket", "vertx-websocket:" + DeadNodes.dead(2) + "/prices?consumeAsClient=true");
            led(r, "broker", "paho:a");
        });

        assertThat(cureOf("socket")).contains("A WebSocket client stays connected");
        assertThat(cureOf("broker")).doesNotContain("WebSocket");
    }

    /** Its consumer is not named after it, as those of MongoDB are not. */
    static final class Unknown extends DefaultEndpoint {

        @Override
        protected String createEndpointUri() {
            return "unknown://feed";
        }

        @Override
        public Producer createProducer() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Consumer createConsumer(Processor steps) {
            throw new AssertionError("A check must not create a consumer");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDurableMqttSessionLosesMessages(boolean hasComponentsOfGuide) throws Exception {
        if (hasComponentsOfGuide) {
            member.context.addComponent("paho", new Mqtt3Subscriber());
            member.context.addComponent("paho-mqtt5", new Mqtt5Subscriber());
        }
        PahoMqtt5Component preset = hasComponentsOfGuide ? new Mqtt5Subscriber() : new PahoMqtt5Component();
        preset.getConfiguration().setCleanStart(false);
        preset.getConfiguration().setQos(1);
        member.context.addComponent("meters", preset);

        assertThat(findingsOf(r -> {
                    led(r, "three", "paho:a?cleanSession=false");
                    led(r, "five", "paho-mqtt5:a?cleanStart=false");
                    led(r, "preset", "meters:b");

                    r.from("paho-mqtt5:c?cleanStart=false").log("not clustered");
                    led(r, "clean", "paho-mqtt5:d");
                    led(r, "three-cured", "paho:e?cleanSession=false&qos=1");
                    led(r, "five-cured", "paho-mqtt5:f?cleanStart=false&qos=1&sessionExpiryInterval=60");
                }))
                .filteredOn(found -> !found.matches(".*:(mqtt-no-redelivery|unsuspendable-consumer)"))
                .containsExactlyInAnyOrder(
                        "three:mqtt-qos-2", "five:mqtt-qos-2", "five:mqtt-session-ends", "preset:mqtt-session-ends");
    }

    @Test
    void aSimpleQuartzTriggerLosesItsFirstFiring() throws Exception {
        assertThat(findingsOf(r -> {
                    led(r, "once", "quartz:a?trigger.repeatCount=0");
                    led(r, "hourly", "quartz:b?trigger.repeatInterval=3600000");

                    r.from("quartz:c?trigger.repeatCount=0").log("not clustered");
                    led(r, "often", "quartz:d?trigger.repeatInterval=3599000");
                    led(r, "cron", "quartz:e?cron=0+0+3+*+*+?");
                    led(r, "timer", "timer:f?repeatCount=1");
                }))
                .filteredOn(found -> !found.endsWith(":unsuspendable-consumer"))
                .containsExactly("hourly:quartz-first-firing", "once:quartz-first-firing");
    }

    @Test
    void kafkaCommitsWholePolls() throws Exception {
        assertThat(findingsOf(r -> {
                    led(r, "master", "kafka:a?breakOnFirstError=true");
                    underPolicy(r, "policy", "kafka:b?breakOnFirstError=true");

                    r.from("kafka:c").log("not clustered");
                    led(r, "cured", "kafka:d?breakOnFirstError=true&" + KafkaBroker.COMMITS_ITSELF);
                    led(r, "batches", "kafka:e?batching=true");
                    led(r, "skips", "kafka:f")
                            .idempotentConsumer(r.body(), new RedlockIdempotentRepository("orders"))
                            .log("once");
                }))
                .filteredOn(found -> found.endsWith(":kafka-repeats-poll") || found.endsWith(":unchecked"))
                .containsExactly("master:kafka-repeats-poll", "policy:kafka-repeats-poll");
    }

    @Test
    void aConsumerThatCannotCommitForgetsItsPosition() throws Exception {
        member.context.getRegistry().bind("offsets", new MemoryStateRepository());
        String options = "?groupId=billing&breakOnFirstError=true&";
        String off = options + "autoCommitEnable=false";

        assertThat(findingsOf(r -> {
                    led(r, "master", "kafka:a" + off);
                    underPolicy(r, "policy", "kafka:b" + off);
                    led(r, "without-group", "kafka:c?breakOnFirstError=true&autoCommitEnable=false");

                    r.from("kafka:d" + off).log("not clustered");
                    led(r, "bean-may-commit", "kafka:e" + options + KafkaBroker.ROUTE_COMMITS);
                    led(r, "manual", "kafka:f" + off + "&allowManualCommit=true");
                    led(r, "offsets", "kafka:g" + off + "&offsetRepository=#offsets");
                    led(r, "batches", "kafka:h" + off + "&batching=true");
                    led(r, "client-commits", "kafka:i" + off + "&additionalProperties.enable.auto.commit=true");
                }))
                .containsExactly(
                        "batches:kafka-loses-batch",
                        "master:kafka-forgets-position",
                        "policy:kafka-forgets-position",
                        "without-group:kafka-forgets-position");
    }

    @Test
    void aNewLeaderDoesNotGoOnWhereTheLastOneStopped() throws Exception {
        KafkaComponent grouped = new KafkaComponent();
        grouped.getConfiguration().setGroupId("billing");
        member.context.addComponent("grouped", grouped);
        member.context.addComponent("jms", new JmsBroker().component());
        member.context.getRegistry().bind("offsets", new MemoryStateRepository());

        assertThat(findingsOf(r -> {
                    led(r, "added", "kafka:a?additionalProperties.group.id=overwritten");
                    underPolicy(r, "no-group", "kafka:b");
                    led(r, "seeks", "grouped:c?seekTo=END");
                    underPolicy(r, "topic", "jms:topic:a");

                    r.from("kafka:d").log("not clustered");
                    r.from("jms:topic:b").log("not clustered");
                    led(r, "component", "grouped:e");
                    led(r, "offsets", "kafka:f?offsetRepository=#offsets&seekTo=END");
                    led(r, "shared", "jms:topic:c?subscriptionDurable=true&subscriptionShared=true&subscriptionName=d");
                    led(r, "named-queue", "jms:topic:readings::billing");
                }))
                .filteredOn(found -> found.matches(".*:(kafka-forgets-position|jms-topic-not-durable|unchecked)"))
                .map(found -> found.split(":", 2)[0])
                .containsExactly("added", "no-group", "seeks", "topic");
    }

    @Test
    void aJmsComponentAcknowledgesLateWithoutAnOptionInTheUri() throws Exception {
        ConnectionFactory connections = new JmsBroker().component().getConnectionFactory();
        JmsComponent transacted = new JmsComponent() {};
        transacted.setConnectionFactory(connections);
        transacted.setTransacted(true);
        member.context.addComponent("transacted", transacted);
        member.context.addComponent("plain", new JmsComponent() {});
        member.context.addComponent("client", JmsComponent.jmsComponentClientAcknowledge(connections));

        assertThat(findingsOf(r -> {
                    led(r, "async", "client:a?asyncConsumer=true");
                    led(r, "overridden", "client:b?acknowledgementModeName=AUTO_ACKNOWLEDGE");
                    led(r, "plain", "plain:a");

                    led(r, "client", "client:c");
                    led(r, "subclass", "transacted:a");
                }))
                .containsExactly(
                        "async:early-acknowledgement",
                        "overridden:early-acknowledgement",
                        "plain:early-acknowledgement");
        assertThat(List.of("client", "subclass", "plain"))
                .map(id -> ConsumerTable.profileOf(member.context.getRoute(id).getEndpoint())
                        .redelivery())
                .containsExactly(Redelivery.CERTAIN, Redelivery.CERTAIN, Redelivery.NEVER);
    }

    @Test
    void aSplitDropsNothingIfNoHandlerGetsItsPart(@TempDir Path folder) throws Exception {
        String file = "file:" + folder + "/";

        assertThat(findingsOf(r -> {
                    r.onException(NumberFormatException.class)
                            .handled(true)
                            .useOriginalMessage()
                            .to("log:rejected");
                    r.from("direct:bare").errorHandler(r.noErrorHandler()).to("log:part");
                    led(r, "drops", file + "a")
                            .split(r.body())
                            .stopOnException()
                            .to("direct:bare");

                    r.from("direct:split")
                            .errorHandler(r.noErrorHandler())
                            .split(r.body())
                            .stopOnException()
                            .to("log:part");
                    led(r, "whole", file + "b").to("direct:split");
                    r.from("direct:try")
                            .doTry()
                            .to("log:part")
                            .doCatch(NumberFormatException.class)
                            .to("log:rejected");
                    led(r, "catches", file + "c")
                            .split(r.body())
                            .stopOnException()
                            .to("direct:try");
                }))
                .containsExactly("drops:split-drops-parts");
    }

    /** The module sources runs the sample of the page. */
    @Test
    void aCureAdvisesTheHandlerThatThePagePrints(@TempDir Path folder) throws Exception {
        String page = Files.readString(Path.of("../..", "src-docs/reference/findings.md"));
        String lastStep = page.lines()
                .filter(line -> line.contains("file:{{rejected}}"))
                .findFirst()
                .orElseThrow();

        findingsOf(r -> {
            r.bindToRegistry("memory", new MemoryIdempotentRepository());
            led(
                    r,
                    "folder",
                    "file:" + folder
                            + "?readLock=idempotent&readLockRemoveOnRollback=false&idempotentRepository=#memory");
            led(r, "kafka", "kafka:a?groupId=b");
        });

        assertThat(List.of(cureOf("folder"), cureOf("kafka")))
                .allSatisfy(cure -> assertThat(cure)
                        .contains(".handled(true).useOriginalMessage()"
                                + lastStep.strip().replace(";", "")));
    }

    @Test
    void aKeptQuartzJobMakesUpTicks() throws Exception {
        String kept = "?cron=0+0+3+*+*+?&deleteJob=false";

        assertThat(findingsOf(r -> {
                    led(r, "kept", "quartz:a" + kept);

                    r.from("quartz:b" + kept).log("not clustered");
                    led(r, "once", "quartz:c" + kept).to("redlock:report?operation=oncePerTick");
                }))
                .filteredOn(found -> !found.endsWith(":unsuspendable-consumer"))
                .containsExactly("kept:quartz-old-ticks");
    }

    @Test
    void aStepPollsAFolderThatParksFiles(@TempDir Path folder) throws Exception {
        String file = "file:" + folder;
        member.context.getPropertiesComponent().addInitialProperty("prices", file + "?moveFailed=bad&preMove=busy");

        assertThat(findingsOf(r -> {
                    led(r, "caller", "timer:a").to("direct:fetch");
                    r.from("timer:b")
                            .routeId("job")
                            .to("redlock:prices?operation=oncePerTick")
                            .pollEnrich()
                            .simple(file + "?fileName=${body}&preMove=busy");

                    r.from("direct:fetch").poll("{{prices}}");
                    r.from("timer:c").to("direct:fetch");
                    led(r, "reference", "timer:d").pollEnrich(file + "?noop=true");
                }))
                .containsExactly("caller:poll-pre-move", "job:poll-pre-move");
    }

    @Test
    void aLeaseMovesIntoAQueueWithACatchAll() throws Exception {
        String folder = "file:target/queued?autoCreate=false&fileName=";

        assertThat(findingsOf(r -> {
                    r.from(folder + 1).routeId("dead").to("redlock:a").to("seda:dead");
                    r.from(folder + 2).routeId("catches").to("redlock:a").to("seda:catches");

                    r.from(folder + 3).to("redlock:a").to("seda:narrow");
                    r.from(folder + 4).to("redlock:a").to("seda:dead?waitForTaskToComplete=Always");
                    r.from(folder + 5).to("seda:dead");
                    r.from("timer:a").to("redlock:a").to("seda:dead");
                    r.from("seda:dead")
                            .errorHandler(r.deadLetterChannel("log:dead"))
                            .log("works");
                    r.from("seda:catches")
                            .doTry()
                            .log("works")
                            .doCatch(Exception.class)
                            .log("failed");
                    r.from("seda:narrow")
                            .doTry()
                            .log("works")
                            .doCatch(NumberFormatException.class)
                            .log("failed");
                }))
                .containsExactly("catches:handler-behind-queue", "dead:handler-behind-queue");
    }

    @Test
    @Tag("before-camel-4.24") // camel-kamelet 4.18 calls a method that Camel 4.24 lacks
    void theSourceOfAKameletRunsOnFollowers() throws Exception {
        assertThat(findingsOf(r -> {
                    r.routeTemplate("plain").from("timer:a").to("kamelet:sink");
                    r.routeTemplate("clustered").from("master:orders:timer:b").to("kamelet:sink");
                    underPolicy(r, "everywhere", "kamelet:plain/one");
                    underPolicy(r, "twice", "kamelet:clustered/two");

                    r.from("kamelet:clustered/three").log("cured");
                }))
                .containsExactly("everywhere:kamelet-runs-on-followers", "twice:stops-before-kamelet");
    }
}
