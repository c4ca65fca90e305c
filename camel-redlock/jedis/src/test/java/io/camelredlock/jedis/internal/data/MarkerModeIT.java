// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.NodeReport;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code takeover=marker} on servers behind a proxy that hides parts of their INFO (S-T9). */
@Tag("slow")
@Tag("servers")
final class MarkerModeIT {

    private static final Map<String, String> NO_RUN_ID = Map.of("run_id", "");
    private static final Map<String, String> NO_IDS =
            Map.of("run_id", "run_id:0", "master_replid", "", "master_replid2", "", "evicted_keys", "");

    @RegisterExtension
    final Engines engines = new Engines();

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(8)
                .add("empty restart", () -> secondHolder(servers(1), NO_IDS, MarkerModeIT::restartEmpty, true))
                .add("empty restart of three", () -> secondHolder(servers(3), NO_IDS, MarkerModeIT::restartEmpty, true))
                .add(
                        "flush without master_replid",
                        () -> secondHolder(servers(1), Map.of("master_replid", ""), RedisNode::flush, true))
                .add("flush without INFO", () -> secondHolder(serverWithoutInfo(), Map.of(), RedisNode::flush, true))
                .add(
                        "old snapshot with master_replid",
                        () -> secondHolder(servers(1), NO_RUN_ID, MarkerModeIT::rewind, true))
                .add(
                        "old snapshot without INFO",
                        () -> secondHolder(serverWithoutInfo(), Map.of(), MarkerModeIT::rewind, true))
                .add(
                        "the stated limit: old snapshot without ids",
                        () -> secondHolder(servers(1), NO_IDS, MarkerModeIT::rewind, false))
                .add("a member without INFO joins", () -> besideMemberWithoutInfo(1, false))
                .add("a member without INFO joins three", () -> besideMemberWithoutInfo(3, false))
                .add("a member without INFO came first", () -> besideMemberWithoutInfo(1, true))
                .add("a member without INFO says why it waits", this::explainsItsWait)
                .tests();
    }

    private void explainsItsWait() {
        try (RedisNodes nodes = serverWithoutInfo().start()) {
            Redlock blind = Engines.connected(engines.connect(Engines.at(nodes.addresses()), marker()));
            Callable<String> remark = () -> blind.nodes().get(0).remark();

            assertThat(Engines.await().until(remark, text -> text.contains("wait")))
                    .contains("assumes an eviction", "call INFO")
                    .doesNotContain("Redis evicts keys");

            blind.marks("orders", Duration.ofHours(1)).write("1", 0);
            Engines.hold(blind, "job");
            assertThat(Engines.await().until(remark, text -> !text.contains("wait")))
                    .doesNotContain("Redis evicts keys");
        }
    }

    private void besideMemberWithoutInfo(int count, boolean comesFirst) {
        try (RedisNodes nodes = servers(count).start()) {
            nodes.forEach(
                    node -> node.command("ACL", "SETUSER", "blind", "on", ">password", "~*", "&*", "+@all", "-info"));
            JedisOptionsBuilder blind =
                    Engines.at(nodes.addresses()).username("blind").password("password");
            if (comesFirst) {
                Engines.connected(engines.connect(blind, marker()));
            }
            Redlock seeing = connect(nodes.addresses());
            Lease held = Engines.hold(seeing, "job");
            List<Optional<String>> before = markers(nodes);

            Redlock joining = Engines.connected(engines.connect(blind, marker()));
            assertThat(nodes.all())
                    .allMatch(node -> node.get("redlock-node:evictions").isEmpty(), "has no note of an eviction");
            assertThat(seeing.tryAcquire("at once")).isPresent();
            Engines.hold(joining, "other");

            Engines.await()
                    .during(Duration.ofSeconds(2))
                    .until(() -> markers(nodes).equals(before));
            assertThat(joining.tryAcquire("job")).isEmpty();
            assertThat(held.isValid()).isTrue();
            assertThat(seeing.tryAcquire("free")).isPresent();
        }
    }

    private static List<Optional<String>> markers(RedisNodes nodes) {
        return nodes.all().stream().map(node -> node.get("redlock-node:marker")).toList();
    }

    private static RedisNodes.Builder serverWithoutInfo() {
        return servers(1).arguments("--rename-command", "INFO", "OTHER");
    }

    private static RedisNodes.Builder servers(int count) {
        return RedisNodes.builder()
                .nodes(count)
                .unknown()
                .arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru");
    }

    private static void restartEmpty(RedisNode node) {
        node.kill();
        node.restartEmpty();
    }

    private static void rewind(RedisNode node) {
        node.kill();
        node.restart();
    }

    private void secondHolder(
            RedisNodes.Builder servers, Map<String, String> hidden, Consumer<RedisNode> fault, boolean waits)
            throws IOException {
        List<InfoMask> masks = new ArrayList<>();
        try (RedisNodes nodes = servers.start()) {
            for (RedisNode node : nodes) {
                masks.add(new InfoMask(node, hidden));
            }
            String addresses = masks.stream().map(InfoMask::address).collect(Collectors.joining(","));
            Redlock first = connect(addresses);
            Redlock second = connect(addresses);
            Engines.await()
                    .until(() -> Stream.of(first, second)
                            .flatMap(engine -> engine.nodes().stream())
                            .allMatch(NodeReport::isWell));
            nodes.forEach(node -> node.command("SAVE"));
            Lease earlier = first.tryAcquire("job").orElseThrow();
            assertThat(second.tryAcquire("job")).isEmpty();
            long endNanos = System.nanoTime() + earlier.remaining().toNanos();

            nodes.forEach(fault);
            Engines.hold(second, "job");

            assertThat(System.nanoTime() - endNanos > 0)
                    .as("the earlier lease is over")
                    .isEqualTo(waits);
        } finally {
            for (InfoMask mask : masks) {
                mask.close();
            }
        }
    }

    private Redlock connect(String addresses) {
        return engines.connected(addresses, marker());
    }

    private static RedlockOptionsBuilder marker() {
        return Engines.ttl(Duration.ofSeconds(5)).maxTtl(Duration.ofSeconds(5)).takeover(Takeover.MARKER);
    }
}
