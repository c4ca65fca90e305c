// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.NodeReport;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverCause;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.FullCache;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Locks beside a full cache that evicts before each of them (S-G). */
@Tag("slow")
@Tag("scenario")
final class CacheIT {

    private static final Duration TTL = Duration.ofSeconds(8);

    @TestFactory
    List<DynamicTest> scenarios() {
        Scenarios scenarios = new Scenarios(4);
        for (String policy : List.of("volatile-lru", "allkeys-lru", "volatile-lfu")) {
            for (String topology : List.of("one server", "three servers", "Sentinel", "Cluster")) {
                scenarios.add(topology + " with " + policy, () -> run(FullCache.servers(topology, policy)));
            }
        }
        for (String policy : List.of("volatile-lru", "allkeys-lru")) {
            scenarios.add("rollCall with " + policy, () -> runWithRollCall(FullCache.servers("one server", policy)));
        }
        return scenarios.tests();
    }

    /**
     * After one wait, neither a program that runs alone nor the successor of a leader waits for evictions (S-P9).
     */
    private static void runWithRollCall(RedisNodes.Builder servers) {
        try (RedisNodes nodes = servers.start()) {
            FullCache cache = new FullCache(nodes);
            Engines.await()
                    .atMost(PATIENCE.multipliedBy(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptionsInstanceOf(RedlockException.class)
                    .until(() -> runsAloneWithoutWait(nodes, cache));

            for (int run = 0; run < 3; run++) {
                assertThat(runsAloneWithoutWait(nodes, cache)).isTrue();
            }
        }
    }

    private static boolean runsAloneWithoutWait(RedisNodes nodes, FullCache cache) {
        cache.overflow();
        try (Redlock alone = JedisRedlock.connect(
                Engines.at(nodes.addresses()).addressLag(Duration.ofSeconds(5)).build(),
                Engines.ttl(TTL)
                        .maxTtl(TTL)
                        .nodeTimeout(TTL.dividedBy(4))
                        .takeover(Takeover.ROLL_CALL)
                        .build())) {
            alone.tryAcquire("batch").orElseThrow().release();
            // This report comes from the rule that decides whether a new leader waits.
            return alone.takeoverDelay()
                    .filter(wait -> wait.cause() == TakeoverCause.ROLL_CALL)
                    .isEmpty();
        }
    }

    private static void run(RedisNodes.Builder servers) throws InterruptedException {
        try (RedisNodes nodes = servers.start();
                Redlock first = connect(nodes);
                Redlock second = connect(nodes)) {
            FullCache cache = new FullCache(nodes);
            cache.overflow();
            for (Redlock member : List.of(first, second)) {
                Engines.await()
                        .atMost(PATIENCE.multipliedBy(2))
                        .pollInterval(Duration.ofMillis(500))
                        .ignoreExceptionsInstanceOf(RedlockException.class)
                        .until(() -> {
                            cache.overflow();
                            member.tryAcquire(UUID.randomUUID().toString())
                                    .orElseThrow()
                                    .release();
                            return member.nodes().stream().allMatch(NodeReport::isWell);
                        });
            }
            for (int order = 0; order < 20; order++) {
                cache.overflow();
                first.tryAcquire("order-" + order).orElseThrow().release();
            }

            Lease evicted =
                    first.acquire(first.request("job").autoExtend(false)).orElseThrow();
            cache.evictAll();
            nodes.forEach(node -> assertThat(node.keys("*job*")).isEmpty());
            Lease next = second.acquire(second.request("job").timeout(PATIENCE.multipliedBy(2)))
                    .orElseThrow();

            assertThat(evicted.isValid()).as("the first holder").isFalse();
            assertThat(next.fencingToken()).isGreaterThan(evicted.fencingToken());
        }
    }

    private static Redlock connect(RedisNodes nodes) {
        return JedisRedlock.connect(
                Engines.at(nodes.addresses()).build(),
                Engines.ttl(TTL).maxTtl(TTL).nodeTimeout(TTL.dividedBy(4)).build());
    }
}
