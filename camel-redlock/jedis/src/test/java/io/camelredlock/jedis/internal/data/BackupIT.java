// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A master gets a new replication id for reasons that leave its data alone (S-T2). */
@Tag("servers")
@Tag("thorough")
public final class BackupIT {

    private static final Duration TTL = Duration.ofSeconds(60);

    @RegisterExtension
    final Engines engines = new Engines();

    @Test
    void aBackupOfAllNodesAndTheEndOfTheirBacklogsChangeNothing() throws Exception {
        try (RedisNodes nodes = RedisNodes.builder()
                .nodes(3)
                .arguments("--repl-diskless-sync-delay", "0")
                .start()) {
            Lease lease = Engines.hold(engines.connected(nodes, TTL), "held");
            List<Optional<String>> markers = markers(nodes);

            List<String> first = replicationIds(nodes);
            for (RedisNode node : nodes) {
                backUp(node);
            }
            List<String> second = replicationIds(nodes);
            assertThat(second).doesNotContainAnyElementsOf(first);
            assertUndisturbed(nodes, lease, "after-backup");

            nodes.forEach(node -> node.command("CONFIG", "SET", "repl-backlog-ttl", "1"));
            Engines.await()
                    .untilAsserted(() -> assertThat(replicationIds(nodes)).doesNotContainAnyElementsOf(second));
            assertUndisturbed(nodes, lease, "after-backlog");
            assertThat(markers(nodes)).isEqualTo(markers);
        }
    }

    /** A takeover wait would outlast the engine's timeout, and so would throw. */
    private void assertUndisturbed(RedisNodes nodes, Lease lease, String freeLock) {
        Redlock newcomer = engines.connected(nodes, TTL);
        assertThat(Engines.hold(newcomer, freeLock).isValid()).isTrue();
        lease.extend(TTL);
        assertThat(lease.isValid()).isTrue();
    }

    /** Asks for a dump as {@code redis-cli --rdb} does. */
    public static void backUp(RedisNode node) throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write("SYNC\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(40)).hasSize(40);
        }
    }

    private static List<String> replicationIds(RedisNodes nodes) {
        return nodes.stream()
                .flatMap(node -> node.ask(jedis -> jedis.info("replication")).lines())
                .filter(line -> line.startsWith("master_replid:"))
                .toList();
    }

    private static List<Optional<String>> markers(RedisNodes nodes) {
        return nodes.stream().map(node -> node.get("redlock-node:marker")).toList();
    }
}
