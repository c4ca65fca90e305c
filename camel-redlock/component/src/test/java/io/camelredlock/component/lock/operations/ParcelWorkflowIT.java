// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.lock.operations.ParcelJvm.Mishap;
import io.camelredlock.component.lock.operations.ParcelLedger.Act;
import io.camelredlock.component.lock.operations.ParcelLedger.Line;
import io.camelredlock.core.harness.EarlierRelease;
import io.camelredlock.testkit.FreePorts;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Parcels are picked, packed and shipped in different JVMs, and their locks travel with them through a broker. */
@Tag("slow")
@Tag("scenario")
final class ParcelWorkflowIT {

    private static final int PARCELS = 200;
    private static final int BACKLOG = 50;
    private static final int HANGING = 100;

    private final String address = "tcp://127.0.0.1:" + FreePorts.next();
    private final EmbeddedActiveMQ broker = new EmbeddedActiveMQ();
    private final Map<Long, JvmProcess> members = new HashMap<>();
    private final Journal output = new Journal();
    private ParcelLedger ledger;
    private long killed;

    @BeforeEach
    void startBroker(@TempDir Path folder) throws Exception {
        ledger = new ParcelLedger(folder);
        broker.setConfiguration(new ConfigurationImpl()
                        .setPersistenceEnabled(false)
                        .setSecurityEnabled(false)
                        .setJMXManagementEnabled(false)
                        .addAcceptorConfiguration("tcp", address))
                .start();
    }

    @AfterEach
    void stop() throws Exception {
        members.values().forEach(JvmProcess::close);
        broker.stop();
    }

    @Test
    void withDefaultOptionsNoParcelIsHarmedByARestartOfRedis() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            RedisNode redis = nodes.get(0);
            passAllParcels(nodes, "", redis, redis::restartEmpty);
        }
    }

    @Test
    void withThePresetNoParcelIsHarmedByAFailOver() {
        try (RedisNodes nodes = RedisNodes.builder()
                .sentinel()
                .failureTimeout(Duration.ofSeconds(5))
                .start()) {
            RedisNode master = nodes.replication().master(0);
            passAllParcels(nodes, "failover", master, () -> nodes.replication().awaitPromotion(master));
        }
    }

    @Test
    @Tag("upgrade")
    void stringsPassToAndFromARelease() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(3)) {
            start(member(nodes, "", "adopt", "pack").classPath(EarlierRelease.PREVIOUS.classPath()));
            start(member(nodes, "", "adoptOrAcquire", "pick", "ship"));

            send(0, 3, parcel -> Mishap.NONE);

            awaitAndCheck(3);
            assertThat(count(Act.ADOPTS, "ship")).isEqualTo(3);
        }
    }

    private void passAllParcels(RedisNodes nodes, String preset, RedisNode master, Runnable recover) {
        start(member(nodes, preset, "adoptOrAcquire", "pick", "audit"));
        send(0, BACKLOG, ParcelWorkflowIT::mishapOf);
        soon().alias("the strings of the backlog have expired")
                .until(() -> count(Act.LEAVES, "pick") == BACKLOG
                        && IntStream.range(0, BACKLOG)
                                .allMatch(parcel ->
                                        master.get("redlock:parcel-" + parcel).isEmpty()));
        start(member(nodes, preset, "adoptOrAcquire", "pack", "ship"));
        start(member(nodes, preset, "adoptOrAcquire", "pack", "ship"));

        send(BACKLOG, 120, ParcelWorkflowIT::mishapOf);
        soon().until(() -> ledger.has(HANGING, Act.HANGS, "pack"));
        List<Line> untilKill = ledger.of(HANGING);
        killed = untilKill.getLast().pid();
        Objects.requireNonNull(members.get(killed)).kill();
        start(member(nodes, preset, "adoptOrAcquire", "pack", "ship"));
        soon().until(() -> count(Act.WORKS, "ship") == 120);

        send(120, 180, ParcelWorkflowIT::mishapOf);
        soon().until(() -> ledger.has(125, Act.WORKS, "pack"));
        master.kill();
        assertThat(count(Act.WORKS, "ship"))
                .as("Redis dies under parcels on their way")
                .isLessThan(180);
        send(180, PARCELS, ParcelWorkflowIT::mishapOf);
        recover.run();

        awaitAndCheck(PARCELS);
        assertThat(IntStream.range(0, BACKLOG)).noneMatch(parcel -> ledger.has(parcel, Act.ADOPTS, "pack"));
        assertThat(count(Act.FAILS, "pack")).isEqualTo(42);
        assertThat(count(Act.ADOPTS, "ship")).isPositive();
        System.out.printf(
                "preset '%s': the packers adopted %d locks and the shippers %d%n",
                preset, count(Act.ADOPTS, "pack"), count(Act.ADOPTS, "ship"));
    }

    private static Mishap mishapOf(int parcel) {
        if (parcel == HANGING) {
            return Mishap.HANGS_AFTER_PACKING;
        }
        if (parcel == 60 || parcel == 70) { // few, because each blocks a consumer until its lost string has expired
            return Mishap.FAILS_AFTER_SENDING;
        }
        return switch (parcel % 10) {
            case 1 -> Mishap.FAILS_BEFORE_PACKING;
            case 2 -> Mishap.FAILS_AFTER_PACKING;
            case 3, 4 -> Mishap.SENT_TWICE;
            case 5, 6 -> Mishap.AUDITED;
            default -> Mishap.NONE;
        };
    }

    private void awaitAndCheck(int parcels) {
        // A message that moves between two queues may be missed by one look.
        soon().during(Duration.ofSeconds(1))
                .until(() -> Stream.of("pick", "pack", "ship", "audit")
                        .flatMap(name ->
                                Stream.ofNullable(broker.getActiveMQServer().locateQueue(name)))
                        .allMatch(queue -> queue.getMessageCount() == 0));
        for (int parcel = 0; parcel < parcels; parcel++) {
            List<Line> lines = ledger.of(parcel);
            assertThat(lines.stream()
                            .filter(line -> line.act() == Act.WORKS)
                            .map(Line::stage)
                            .filter(ParcelLedger.STAGES::contains))
                    .as("the effects on parcel %d: %s", parcel, lines)
                    .isEqualTo(ParcelLedger.STAGES);
            checkHolders(lines.stream().filter(line -> line.act() != Act.FAILS).toList());
        }
    }

    private void checkHolders(List<Line> lines) {
        for (int at = 1; at < lines.size(); at++) {
            Line before = lines.get(at - 1);
            Line line = lines.get(at);
            if (line.act() == Act.ADOPTS || line.act() == Act.ACQUIRES) {
                assertThat(before.act() == Act.LEAVES || before.pid() == killed)
                        .as("one holder: %s", lines)
                        .isTrue();
                assertThat(line.token()).as("rising tokens: %s", lines).isGreaterThan(before.token());
            } else {
                assertThat(line.token()).as("one holder: %s", lines).isEqualTo(before.token());
            }
            if (line.act() == Act.ADOPTS) {
                assertThat(ParcelLedger.STAGES)
                        .as("an unbroken chain: %s", lines)
                        .containsSequence(before.stage(), line.stage());
            }
        }
    }

    private long count(Act act, String stage) {
        return IntStream.range(0, PARCELS)
                .filter(parcel -> ledger.has(parcel, act, stage))
                .count();
    }

    private void send(int from, int to, IntFunction<Mishap> mishaps) {
        try (ActiveMQJMSConnectionFactory connections = new ActiveMQJMSConnectionFactory(address);
                JMSContext jms = connections.createContext()) {
            IntStream.range(from, to)
                    .forEach(parcel -> jms.createProducer()
                            .setProperty("mishap", mishaps.apply(parcel).name())
                            .send(jms.createQueue("pick"), String.valueOf(parcel)));
        }
    }

    private JvmProcess.Builder member(RedisNodes nodes, String preset, String operation, String... stages) {
        return JvmProcess.of(ParcelJvm.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m")
                .jvmOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .arguments(
                        nodes.addresses(),
                        address + "?consumerWindowSize=0",
                        ledger.folder().toString(),
                        preset,
                        operation)
                .arguments(stages);
    }

    private void start(JvmProcess.Builder member) {
        JvmProcess started = member.onLine(output::write).start();
        members.put(started.pid(), started);
        soon().until(() -> output.count("up") == members.size());
    }

    private static ConditionFactory soon() {
        return await().atMost(PATIENCE.multipliedBy(3));
    }
}
