// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Redlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server whose INFO differs from that of Redis works, or the engine names what is missing and the option that helps.
 */
final class HiddenInfoIT {

    private static final Duration TTL = Duration.ofSeconds(60);

    @RegisterExtension
    final Engines engines = new Engines();

    @AutoClose
    private final RedisNodes nodes = RedisNodes.builder()
            .nodes(1)
            .arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru")
            .start();

    @AutoClose
    private final CapturedLog log = new CapturedLog();

    static Stream<Arguments> withoutIdentity() {
        return Stream.of(
                argumentSet(
                        "Dragonfly",
                        Map.of("run_id", "dragonfly_version:df-v1", "master_replid2", "", "second_repl_offset", ""),
                        "run_id"),
                argumentSet(
                        "blank fields", Map.of("run_id", "run_id:", "role", "role:", "loading", "loading:"), "run_id"),
                argumentSet("zeros", Map.of("master_replid", "master_replid:0000"), "master_replid"));
    }

    @ParameterizedTest
    @MethodSource("withoutIdentity")
    void aServerWithoutItsIdsNeedsAnotherMode(Map<String, String> lines, String lacking) throws IOException {
        try (InfoMask mask = new InfoMask(nodes.get(0), lines)) {
            assertNeedsAnotherMode(mask.address(), "INFO lacks " + lacking);
        }
    }

    @Test
    void aServerWithoutInfoNeedsAnotherMode() {
        try (RedisNodes renamed = RedisNodes.builder()
                .nodes(1)
                .unknown()
                .arguments("--rename-command", "INFO", "OTHER")
                .start()) {
            assertNeedsAnotherMode(renamed.addresses(), "INFO is disabled or renamed");
        }
    }

    @Test
    void aHiddenPolicyCostsNothingWhileTheCounterShowsNoEviction() throws IOException {
        try (InfoMask mask =
                new InfoMask(nodes.get(0), Map.of("maxmemory", "", "maxmemory_policy", "maxmemory_policy:"))) {
            assertThat(Engines.hold(engines.connected(mask.address(), Engines.ttl(TTL)), "job")
                            .isValid())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"volatile-lru", "allkeys-lru"})
    void aHiddenCounterMakesHoldersWaitIfThePolicyMayEvict(String policy) throws IOException {
        nodes.get(0).command("CONFIG", "SET", "maxmemory-policy", policy);
        try (InfoMask mask = new InfoMask(nodes.get(0), Map.of("evicted_keys", "evicted_keys:-"))) {
            Redlock engine = engines.connected(mask.address(), Engines.ttl(TTL));

            assertThat(engine.nodes().get(0).doubt()).contains("hides evicted_keys", "takeover=classic");
            awaitWarning("hides evicted_keys");
        }
    }

    @Test
    void aServerThatHidesAllAboutEvictionVotesWithAWarning() throws IOException {
        try (InfoMask mask = new InfoMask(nodes.get(0), Map.of("evicted_keys", "", "maxmemory_policy", ""))) {
            assertThat(Engines.hold(engines.connected(mask.address(), Engines.ttl(TTL)), "job")
                            .isValid())
                    .isTrue();
            awaitWarning("takeover=strict");
        }
    }

    @Test
    void theFirstErrorOfAClusterWithoutIdsNamesBothSettings() throws IOException {
        try (InfoMask mask =
                new InfoMask(nodes.get(0), Map.of("run_id", "run_id:0", "redis_mode", "redis_mode:cluster"))) {
            Redlock engine = engines.connect(Engines.at(mask.address()), Engines.ttl(TTL));
            awaitWarning("redis-cluster://");
            assertThat(Engines.condition(engine, mask.address())).contains("redis-cluster://", "takeover=marker");
        }
    }

    private void assertNeedsAnotherMode(String address, String cause) {
        Redlock guarded = engines.connect(Engines.at(address), Engines.ttl(TTL));
        awaitWarning(cause);
        assertThat(Engines.condition(guarded, address)).contains(cause, "takeover=marker", "takeover=classic");

        Redlock classic = engines.connected(address, Engines.classic(TTL));
        assertThat(Engines.hold(classic, "job").isValid()).isTrue();
    }

    private void awaitWarning(String words) {
        Engines.await()
                .untilAsserted(
                        () -> assertThat(log.lines()).anyMatch(line -> line.contains("WARN") && line.contains(words)));
    }
}
