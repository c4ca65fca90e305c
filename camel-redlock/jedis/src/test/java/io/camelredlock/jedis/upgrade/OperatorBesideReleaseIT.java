// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The operator's commands work on every topology as the {@link ReleasedAclUser}, and on a lock of that release. */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class OperatorBesideReleaseIT {

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios()
                .add("one server", on(RedisNodes.builder().nodes(1)))
                .add("three nodes", on(RedisNodes.builder().nodes(3)))
                .add("Sentinel", on(RedisNodes.builder().sentinel().nodes(1)))
                .add("Cluster", on(RedisNodes.builder().cluster()))
                .tests();
    }

    private static Scenarios.Scenario on(RedisNodes.Builder servers) {
        return Deployment.safe(servers, deployment -> {
            VersionedMember released = deployment.released();
            JedisOptions login = JedisOptions.builder()
                    .nodes(deployment.nodes().addresses())
                    .username("worker")
                    .password("password")
                    .build();
            try (Redlock redlock = JedisRedlock.connect(
                    login,
                    Engines.ttl(Duration.ofSeconds(3))
                            .nodeTimeout(Duration.ofMillis(750))
                            .build())) {
                released.acquire();
                seeAndFree(Engines.connected(redlock), released, deployment.nodes());
                released.awaitAllVotes();
            }
        });
    }

    private static void seeAndFree(Redlock redlock, VersionedMember released, RedisNodes nodes) {
        Resource lock = Resource.lock(PortableMember.LOCK);
        assertThatThrownBy(() -> redlock.admin().locks(10)).hasMessageContainingAll("listing the locks", "+scan");
        assertThat(redlock.nodeConditions().values()).containsOnly("ok");
        nodes.forEach(node -> node.command("ACL", "SETUSER", "worker", "+scan"));
        released.ask("release");
        released.acquire(); // That member does not extend its lease.

        List<HeldLock> locks = redlock.admin().locks(10).locks();

        assertThat(locks)
                .singleElement()
                .returns(lock, HeldLock::resource)
                .returns(released.ask("id"), HeldLock::memberId);
        assertThat(locks.get(0).since()).isPresent();
        assertThat(redlock.admin().forceRelease(lock, locks.get(0).grant()).wasHeld())
                .isTrue();
    }
}
