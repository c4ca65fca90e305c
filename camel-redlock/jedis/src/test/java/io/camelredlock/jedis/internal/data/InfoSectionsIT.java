// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Redis 6 gets a plain INFO, which shows more sections than a check needs. */
@Tag("slow")
@Tag("scenario")
@Tag("servers")
final class InfoSectionsIT {

    private static final Duration TTL = Duration.ofSeconds(6);

    /** The cluster has one server, because the test kit starts shards only on Redis 7 or later. */
    @Test
    void aClusterGrantsFreeLocksAtOnce() {
        try (RedisNodes nodes = RedisNodes.builder()
                        .nodes(1)
                        .arguments("--cluster-enabled", "yes", "--cluster-announce-ip", "127.0.0.1")
                        .unknown()
                        .start();
                Jedis server = nodes.get(0).jedis()) {
            server.clusterAddSlots(IntStream.range(0, 16_384).toArray());
            Engines.await().until(() -> server.clusterInfo().contains("cluster_state:ok"));

            awaitFreeLock("redis-cluster://127.0.0.1:" + nodes.get(0).port());
        }
    }

    private static void awaitFreeLock(String address) {
        try (Redlock redlock = JedisRedlock.connect(
                Engines.at(address).build(), Engines.ttl(TTL).maxTtl(TTL).build())) {
            Engines.await()
                    .ignoreExceptionsInstanceOf(RedlockException.class)
                    .untilAsserted(() -> assertThat(
                                    redlock.tryAcquire(UUID.randomUUID().toString()))
                            .isPresent());
        }
    }
}
