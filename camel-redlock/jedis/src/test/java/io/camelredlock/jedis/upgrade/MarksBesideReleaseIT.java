// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** On servers with {@code volatile-lru}, a released member and today's share their marks, and none stays for ever. */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class MarksBesideReleaseIT {

    private static final long DAY = Duration.ofDays(1).toMillis();

    @TestFactory
    List<DynamicTest> scenarios() throws IOException {
        String rollBack = Files.readAllLines(Path.of("../../src-docs/internals/marks.md")).stream()
                .filter(line -> line.startsWith("redis-cli EVAL"))
                .findFirst()
                .orElseThrow()
                .split("\"", -1)[1];
        return new Scenarios()
                .add("one server", on(RedisNodes.builder().nodes(1), rollBack))
                .add("Cluster", on(RedisNodes.builder().cluster(), rollBack))
                .tests();
    }

    private static Scenarios.Scenario on(RedisNodes.Builder servers, String rollBack) {
        servers.arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru");
        return Deployment.of(servers, deployment -> {
            RedisNodes nodes = deployment.nodes();
            List<RedisNode> masters = nodes.addresses().contains("://")
                    ? nodes.replication().servers().stream()
                            .filter(server -> server.info("role").equals("master"))
                            .toList()
                    : nodes.all();
            VersionedMember released = deployment.released(MarkMember.class);
            VersionedMember current = deployment.current(MarkMember.class);

            share(released, current, masters);
            outlastEviction(released, current, masters);
            current.close();
            rollBack(released, masters, rollBack);
        });
    }

    private static void share(VersionedMember released, VersionedMember current, List<RedisNode> masters) {
        assertThat(released.ask("old " + DAY)).isEqualTo("ran");
        assertThat(current.ask("old " + DAY)).isEqualTo("skipped");

        assertThat(current.ask("shared 3000")).isEqualTo("ran");
        assertThat(released.ask("shared " + DAY)).isEqualTo("skipped");
        assertThat(current.ask("unread 3000")).isEqualTo("ran");

        await().until(() -> lives(masters, "unread").isEmpty());
        assertThat(lives(masters, "shared"))
                .as("the released member has renewed it")
                .isNotEmpty()
                .allMatch(left -> left > DAY / 2);
    }

    private static void outlastEviction(VersionedMember released, VersionedMember current, List<RedisNode> masters) {
        assertThat(released.ask("control " + DAY)).isEqualTo("ran");
        assertThat(current.ask("new " + DAY)).isEqualTo("ran");
        assertThat(current.ask("kept " + DAY)).isEqualTo("ran");

        masters.forEach(RedisNode::evict);

        assertThat(lives(masters, "control")).as("a late copy may survive").hasSizeLessThan(masters.size());
        assertThat(current.ask("new " + DAY)).isEqualTo("skipped");
    }

    private static void rollBack(VersionedMember released, List<RedisNode> masters, String script) {
        assertThat(released.ask("new " + DAY)).isEqualTo("skipped");

        for (RedisNode master : masters) {
            master.keys("*mark-ends").forEach(ends -> master.command("EVAL", script, "1", ends));
            assertThat(master.keys("*mark-ends")).isEmpty();
        }

        assertThat(lives(masters, "*")).isNotEmpty().allMatch(left -> left > DAY / 2 && left <= DAY);
        assertThat(released.ask("kept " + DAY)).isEqualTo("skipped");
    }

    /** Returns the PTTL of each copy of the key's mark. */
    private static List<Long> lives(List<RedisNode> masters, String key) {
        return masters.stream()
                .flatMap(master ->
                        master.keys("*redlock-done:orders:" + key).stream().map(master::pttl))
                .toList();
    }
}
