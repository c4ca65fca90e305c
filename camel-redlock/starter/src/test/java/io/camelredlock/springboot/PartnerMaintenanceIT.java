// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator pauses a folder, a queue and a job over HTTP while they work. Then all member JVMs are replaced, and the
 * Sentinels replace a master that has died. The members have the default options.
 */
@Tag("slow")
@Tag("scenario")
final class PartnerMaintenanceIT {

    private static final List<String> NAMES = List.of("folder", "queue", "job");

    private final RedisNodes redis = RedisNodes.builder()
            .sentinel()
            .knownEmptyFor("shop:")
            .failureTimeout(Duration.ofSeconds(5))
            .start();
    private final EmbeddedActiveMQ broker = new EmbeddedActiveMQ();
    private final String brokerUrl = "tcp://127.0.0.1:" + FreePorts.next();
    private final List<JvmProcess> jvms = new ArrayList<>();
    private final List<String> items = new ArrayList<>();

    @TempDir
    private Path work;

    @BeforeEach
    void startBroker() throws Exception {
        broker.setConfiguration(new ConfigurationImpl()
                        .addAcceptorConfiguration("members", brokerUrl)
                        .setSecurityEnabled(false)
                        .setPersistenceEnabled(false))
                .start();
        Files.createDirectory(work.resolve("inbox"));
        for (String name : NAMES) {
            Files.createFile(work.resolve(name));
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        try (redis) {
            jvms.forEach(JvmProcess::close);
            broker.stop();
        }
    }

    @Test
    @Timeout(900)
    void thePartnerSeesNothingDuringThePauseAndAfterwardsEverythingOnce() throws Exception {
        List<ActuatorClient> old = startTwoMembers();
        Map<String, List<String>> callsAtPause = new HashMap<>();
        for (String name : NAMES) {
            supply(8);
            await().until(() -> calls(name).size() % 2 == 1);
            order(old.get(0), "/pause", Map.of("name", name, "reason", "maintenance"));
            awaitPaused(old.get(1), name);
            callsAtPause.put(name, calls(name));
        }

        jvms.get(0).kill();
        jvms.get(1).terminate();
        assertThat(jvms.get(1).awaitExit(PATIENCE)).isPresent();
        List<ActuatorClient> replaced = startTwoMembers();
        NAMES.forEach(name -> awaitPaused(replaced.get(0), name));

        failOver();
        NAMES.forEach(name -> awaitPaused(replaced.get(1), name));

        for (String name : NAMES) {
            List<String> before = Objects.requireNonNull(callsAtPause.get(name));
            await().during(Duration.ofSeconds(2)).until(() -> calls(name), before::equals);
            order(replaced.get(1), "/resume", Map.of("name", name));
            await().until(() -> calls(name).size() > before.size());
        }
        awaitEachItemOnce(replaced.get(0), "folder");
        awaitEachItemOnce(replaced.get(0), "queue");
    }

    /** The new master lacks the pauses, as if they had not been replicated. */
    private void failOver() {
        RedisNode master = redis.replication().master(0);
        RedisNode replica = redis.replication().replica(0);
        replica.command("CONFIG", "SET", "replica-read-only", "no");
        assertThat(replica.command("DEL", "shop-node:pauses")).isEqualTo(1L);
        master.kill();
        RedisNode promoted = redis.replication().awaitPromotion(master);
        await().until(() -> promoted.get("shop-node:pauses").isPresent());
    }

    private void awaitEachItemOnce(ActuatorClient member, String name) throws IOException {
        await().until(() -> calls(name).size() >= 2 * items.size());
        order(member, "/pause", Map.of("name", name, "reason", "the count"));
        awaitPaused(member, name);
        assertThat(calls(name))
                .containsExactlyInAnyOrderElementsOf(items.stream()
                        .flatMap(item -> Stream.of("begin " + item, "end " + item))
                        .toList());
    }

    private List<ActuatorClient> startTwoMembers() {
        List<ActuatorClient> members = new CopyOnWriteArrayList<>();
        JvmProcess.Builder member = JvmProcess.of(PartnerImport.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-Dwork=" + work)
                .arguments(
                        "--camel.cluster.redlock.nodes=" + redis.addresses(),
                        "--camel.cluster.redlock.key-prefix=shop:",
                        "--camel.cluster.redlock.cluster-actions=true",
                        "--spring.config.import=classpath:operator.properties",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--broker=" + brokerUrl)
                .onLine(line -> {
                    System.out.println(line);
                    if (line.startsWith(PartnerImport.PORT)) {
                        members.add(new ActuatorClient(line.substring(PartnerImport.PORT.length())));
                    }
                });
        List<JvmProcess> started = List.of(member.start(), member.start());
        jvms.addAll(started);
        await().failFast(() -> !started.stream().allMatch(JvmProcess::isAlive)).until(() -> members.size() == 2);
        return members;
    }

    private void supply(int count) throws IOException {
        try (ActiveMQJMSConnectionFactory connections = new ActiveMQJMSConnectionFactory(brokerUrl);
                JMSContext jms = connections.createContext()) {
            for (int each = 0; each < count; each++) {
                String item = "order-" + items.size();
                items.add(item);
                jms.createProducer().send(jms.createQueue("orders"), item);
                Files.createFile(work.resolve("inbox").resolve(item));
            }
        }
    }

    /** Repeats the order after a 503, as the runbook says. */
    private static void order(ActuatorClient member, String path, Map<String, String> body) {
        ActuatorClient.Reply reply = await().until(() -> member.post(path, body), answer -> answer.status() != 503);
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    }

    private static void awaitPaused(ActuatorClient member, String name) {
        await().untilAsserted(() ->
                assertThat(member.get("/pauseStatus?name=" + name).json()).containsEntry("state", "paused"));
    }

    private List<String> calls(String name) throws IOException {
        return Files.readAllLines(work.resolve(name));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(PATIENCE.multipliedBy(2)).pollDelay(Duration.ZERO);
    }
}
