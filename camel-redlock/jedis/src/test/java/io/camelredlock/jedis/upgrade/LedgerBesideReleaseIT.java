// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.core.harness.Samples.LONG;
import static io.camelredlock.jedis.upgrade.Deployment.safe;
import static io.camelredlock.jedis.upgrade.EarlierRelease.V0_5_0;
import static io.camelredlock.jedis.upgrade.VersionedMember.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.fixture.FullCache;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Members of 0.5.0 know no ledger. They share released hashes and evicting servers with today's, and then replace them
 * (S-G2, S-G3).
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class LedgerBesideReleaseIT {

    private static final String TTL = "ttl=6000 maxTtl=6000";
    private static final String META = "{redlock:" + PortableMember.LOCK + "}:meta";

    @TestFactory
    List<DynamicTest> scenarios() {
        Scenarios scenarios = new Scenarios(2)
                .add("released hash", safe(V0_5_0, RedisNodes.builder().nodes(1), this::takeReleasedLock));
        List<String> topologies = List.of("one server", "three servers", "Sentinel", "Cluster");
        List<String> policies = List.of("volatile-lru", "allkeys-lru", "volatile-lfu");
        for (String topology : topologies) {
            String usual = policies.get(topologies.indexOf(topology) % policies.size());
            for (String policy : LONG ? policies : List.of(usual)) {
                scenarios.add(
                        topology + " with " + policy,
                        safe(V0_5_0, FullCache.servers(topology, policy), this::evictAndRollBack));
            }
        }
        return V0_5_0.run(scenarios);
    }

    private void takeReleasedLock(Deployment deployment) {
        RedisNode server = deployment.nodes().get(0);
        VersionedMember current = deployment.current("ttl=default");
        VersionedMember released = deployment.released("ttl=default");
        current.acquire();
        current.ask("release");
        eventually().untilAsserted(() -> assertThat(server.pttl(META)).isBetween(1L, 60_000L));

        released.acquire();

        assertThat(server.pttl(META)).isGreaterThan(Duration.ofDays(7).toMillis());
    }

    private void evictAndRollBack(Deployment deployment) {
        FullCache cache = new FullCache(deployment.nodes());
        VersionedMember current = deployment.current(TTL);
        VersionedMember released = deployment.released(TTL);
        awaitFreeLock(cache, current);
        cache.evictAll();
        released.acquire();
        released.ask("release");

        awaitFreeLock(cache, current);
        current.ask("release");
        released.acquire();
        cache.evictAll();
        current.acquire();
        current.ask("release");

        awaitFreeLock(cache, current);
        current.close();
        released.close();
        deployment.released(TTL).acquire();
        eventually()
                .until(() -> deployment.nodes().stream()
                        .allMatch(node ->
                                node.keys("*redlock-node:config").stream().noneMatch(key -> node.pttl(key) == -1)));
    }

    /** Only a seal that has held for the longest ttl lets a member take a lock right after an eviction. */
    private static void awaitFreeLock(FullCache cache, VersionedMember member) {
        eventually().pollInterval(Duration.ofMillis(500)).until(() -> {
            cache.overflow();
            return member.ask("try").equals("true");
        });
    }
}
