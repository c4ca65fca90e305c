// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.HeldLock;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Marks;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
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

/**
 * Marks and the operator's commands work on every topology, beside a member of 0.2.0 and as the ACL user of its manual.
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class NewVerbsBesideReleaseIT {

    @TestFactory
    List<DynamicTest> scenarios() {
        return EarlierRelease.V0_2_0.run(new Scenarios()
                .add("one server", on(RedisNodes.builder().nodes(1)))
                .add("three nodes", on(RedisNodes.builder().nodes(3)))
                .add("Sentinel", on(RedisNodes.builder().sentinel().nodes(1)))
                .add("Cluster", on(RedisNodes.builder().cluster())));
    }

    private static Scenarios.Scenario on(RedisNodes.Builder servers) {
        return Deployment.safe(EarlierRelease.V0_2_0, servers, deployment -> {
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
                mark(Engines.connected(redlock));
                seeAndFree(redlock, released, deployment.nodes());
                released.awaitAllVotes();
            }
        });
    }

    private static void mark(Redlock redlock) {
        Marks marks = redlock.marks("orders", Duration.ofDays(7)).timeout(PATIENCE);
        for (String key : List.of("1", "a}b")) {
            try (Lease lease = redlock.acquireAsync(marks.request(key).timeout(PATIENCE))
                    .join()
                    .orElseThrow()) {
                assertThat(marks.read(key)).isEmpty();
                marks.write(key, lease.fencingToken());
                assertThat(marks.read(key)).hasValue(lease.fencingToken());
            }
        }
        assertThat(marks.forget("1")).isTrue();
        assertThat(marks.read("1")).isEmpty();
        marks.clear();
        assertThat(marks.read("a}b")).isEmpty();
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
