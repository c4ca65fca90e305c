// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everything that one member logs at INFO and above, with one Redis and default options. The member has a JVM of its
 * own, so that the log is only its own.
 */
@Tag("slow")
@Tag("scenario")
final class DayInTheLifeIT {

    private static final String GAIN = "INFO This member is now the leader of 'orders' (fencing token *)*";
    private static final String START = "INFO This member leads 'orders', and has started the consumer of *";
    private static final String STOP = "INFO This member no longer leads 'orders', and has stopped consuming *";
    private static final String OUTAGE = "WARN Node 127.0.0.1:* cannot grant locks: *";
    private static final String RECOVERY = "INFO Node 127.0.0.1:* can grant locks again";
    private static final String ADMISSION = "INFO Node 127.0.0.1:*: the roll call has ended after * ms*";

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<String> output = new CopyOnWriteArrayList<>();
    private final List<String> story = new ArrayList<>();

    @Test
    void logsOneLineForEachChange(@TempDir Path settings) throws Exception {
        try (RedisNodes nodes = RedisNodes.builder().nodes(1).proxied().start();
                DefaultCamelContext leader = leaderOn(nodes);
                JvmProcess member = startMember(nodes, settings)) {
            logs(ADMISSION, "INFO Member a-* leads 'orders'; this member follows");
            leader.stop();
            logs(GAIN, START);
            freeALock(member);
            sufferOutages(nodes.get(0).proxy());
            restartRedis(nodes.get(0));
            stopWhileWorking(member);
        }
        assertThat(log).hasSameSizeAs(story).noneMatch(line -> line.contains("TAKEN_OVER") || line.contains("1 of 1"));
    }

    private void freeALock(JvmProcess member) {
        member.send("lock");
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> output.contains("locked"));
        member.send("free");
        logs(
                "INFO An operator (test) asks this member to free lock \"order/\\\"7\\\"\\n[main] ERROR forged\" with grant *",
                "WARN 'order/\"7\"\\n[main] ERROR forged' released by force at the request of member b-*",
                "WARN Lease on ['order/\"7\"\\n[main] ERROR forged'] lost: FORCE_RELEASED*");
    }

    /** The long outage follows the short one at once, and has the same cause. */
    private void sufferOutages(FaultProxy network) {
        beginOutage(network);
        network.heal();
        logs(RECOVERY);

        beginOutage(network);
        logs("WARN Lease on [leadership of 'orders'] lost: EXPIRED*", STOP);
        network.heal();
        logs(RECOVERY, GAIN, START);
    }

    private void beginOutage(FaultProxy network) {
        network.refuse();
        network.reset();
        logs(OUTAGE);
    }

    private void restartRedis(RedisNode redis) {
        redis.kill();
        logs(OUTAGE);
        logs("WARN Lease on [leadership of 'orders'] lost: EXPIRED*", STOP);
        redis.restartEmpty();
        logs(
                RECOVERY,
                "WARN Node 127.0.0.1:*: Redis restarted. If it has forgotten finished work*",
                ADMISSION,
                GAIN,
                START);
    }

    private void stopWhileWorking(JvmProcess member) {
        member.send("work");
        await().atMost(PATIENCE.multipliedBy(2)).until(() -> output.contains("working"));
        member.send("stop");
        logs("INFO Stopping. This member drains the running exchanges of [orders]*");
        member.send("finish");
        logs("INFO This member gives up the leadership of 'orders'");
        assertThat(member.awaitExit(PATIENCE.multipliedBy(2))).hasValue(0);
    }

    /** A busy test machine can cause a slow reply at any time, which the member then reports truly. */
    private void note(String line) {
        if (!line.contains("during a pause or a slow reply") && !line.contains("longer than half of nodeTimeout")) {
            log.add(line);
        }
    }

    /** Asserts the next lines, in any order among themselves. A star stands for any text. */
    private void logs(String... lines) {
        int from = story.size();
        story.addAll(List.of(lines));
        await().atMost(PATIENCE.multipliedBy(2))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(log).hasSizeGreaterThanOrEqualTo(story.size()));
        List<String> all = List.copyOf(log);
        for (String line : lines) {
            String pattern =
                    Stream.of(line.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
            assertThat(all.subList(from, story.size()))
                    .as("'%s' after line %d of%n%s", line, from, String.join("\n", all))
                    .anyMatch(logged -> logged.matches(pattern));
        }
    }

    private static DefaultCamelContext leaderOn(RedisNodes nodes) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(nodes.addresses());
        service.setKeyPrefix("redlock:");
        service.setMemberId("a");
        DefaultCamelContext context = new DefaultCamelContext();
        context.disableJMX();
        context.addService(service);
        context.start();
        TestMember.awaitLeader(service.getView("orders"));
        return context;
    }

    /** The settings come first on the class path, because those of the other tests mute some of our loggers. */
    private JvmProcess startMember(RedisNodes nodes, Path settings) throws IOException {
        Files.writeString(settings.resolve("simplelogger.properties"), """
                org.slf4j.simpleLogger.defaultLogLevel=off
                org.slf4j.simpleLogger.log.io.camelredlock=info
                org.slf4j.simpleLogger.showThreadName=false
                org.slf4j.simpleLogger.showLogName=false
                """);
        return JvmProcess.of(DayInTheLifeMember.class)
                .classPath(settings + File.pathSeparator + System.getProperty("java.class.path"))
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(nodes.addresses())
                .onLine(output::add)
                .onErrorLine(this::note)
                .start();
    }
}
