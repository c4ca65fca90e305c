// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.jedis.fixture.Engines.await;
import static io.camelredlock.jedis.upgrade.Deployment.safe;
import static io.camelredlock.jedis.upgrade.EarlierRelease.V0_13_0;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Today's release of a lock clears the record of a lease that ran out (S-T8), so the meta hash soon expires. Release
 * 0.13.0 keeps that record. The deployment fails if two members own at once, or if a fencing token falls.
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class ClearedRecordBesideReleaseIT {

    private static final long SHORT_LIFE = Duration.ofHours(1).toMillis();

    @TestFactory
    List<DynamicTest> scenarios() {
        return V0_13_0.run(new Scenarios()
                .add("one server", safe(V0_13_0, RedisNodes.builder().nodes(1), this::clearAndExpire))
                .add("three nodes", safe(V0_13_0, RedisNodes.builder(), this::clearAndExpire))
                .add("Cluster", safe(V0_13_0, RedisNodes.builder().cluster(), this::clearAndExpire)));
    }

    private void clearAndExpire(Deployment deployment) {
        VersionedMember released = deployment.released();
        VersionedMember current = deployment.current();
        List<RedisNode> masters = masters(deployment.nodes());
        VersionedMember crashing = deployment.current();
        crashing.acquire();
        crashing.close();

        released.acquire();
        released.ask("release");
        released.ask("cycle 2");
        assertThat(livesOfHashes(masters)).isNotEmpty().anyMatch(life -> life > SHORT_LIFE);

        await().until(() -> {
            current.ask("cycle 2");
            return livesOfHashes(masters).stream().allMatch(life -> life < SHORT_LIFE);
        });

        for (VersionedMember next : List.of(released, current)) {
            masters.forEach(master -> hashes(master).forEach(hash -> master.command("PEXPIRE", hash, "1")));
            await().until(() -> livesOfHashes(masters).isEmpty());
            next.acquire();
            next.ask("release");
        }
        deployment.takeTurns(released, current, 3);
    }

    private static List<RedisNode> masters(RedisNodes nodes) {
        return nodes.addresses().contains("://")
                ? IntStream.range(0, 3).mapToObj(nodes.replication()::master).toList()
                : nodes.all();
    }

    private static List<Long> livesOfHashes(List<RedisNode> masters) {
        return masters.stream()
                .flatMap(master -> hashes(master).stream().map(master::pttl))
                .toList();
    }

    private static List<String> hashes(RedisNode master) {
        return List.copyOf(master.keys("*" + PortableMember.LOCK + "*:meta"));
    }
}
