// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.claim.LongWork;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * A member of the previous release takes the key of a claim for a holder, and can free it. It ignores the claim's
 * field, so here it asks only once the claim has the key.
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class ClaimsBesideReleaseIT {

    private static final Duration TTL = Duration.ofSeconds(3);

    private interface Steps {
        void run(Deployment deployment, Redlock current, VersionedMember released) throws Exception;
    }

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(4)
                .add("it waits for the work on one server", on(1, ClaimsBesideReleaseIT::waitsForWork))
                .add("it waits for the work on three nodes", on(3, ClaimsBesideReleaseIT::waitsForWork))
                .add("its operator frees a claim", on(1, ClaimsBesideReleaseIT::frees))
                .add("it takes no claim for a leader", on(1, ClaimsBesideReleaseIT::follows))
                .tests();
    }

    private static Scenarios.Scenario on(int nodes, Steps steps) {
        return Deployment.safe(RedisNodes.builder().nodes(nodes), deployment -> {
            JedisOptions login = JedisOptions.builder()
                    .nodes(deployment.nodes().addresses())
                    .username("worker")
                    .password("password")
                    .build();
            try (Redlock current = JedisRedlock.connect(login, Engines.ttl(TTL).build())) {
                VersionedMember released = deployment.released();
                // A member that has not yet heard of the other would take its leases along to the new data.
                await().until(() ->
                        nodes > 1 || current.rollCallObstacle().orElse("").contains("earlier release"));
                steps.run(deployment, Engines.connected(current), released);
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
    }

    private static void loseAndClaim(Deployment deployment, Redlock current, Resource resource) {
        deployment.nodes().forEach(RedisNode::flush);
        await().ignoreExceptions().until(() -> current.admin().holder(resource).orElseThrow(), HeldLock::isClaim);
    }

    private static void waitsForWork(Deployment deployment, Redlock current, VersionedMember released)
            throws Exception {
        try (LongWork work = LongWork.under(current, PortableMember.LOCK)) {
            loseAndClaim(deployment, current, Resource.lock(PortableMember.LOCK));

            await().failFast(() -> released.ask("try").equals("true"))
                    .pollInterval(Duration.ofMillis(100))
                    .during(TTL.multipliedBy(2))
                    .until(() -> true);
            assertThat(released.ask("try")).isEqualTo("false");
            work.end();

            released.acquire();
            released.ask("release");
            assertThat(current.tryAcquire(PortableMember.LOCK)).isPresent();
        }
    }

    private static void frees(Deployment deployment, Redlock current, VersionedMember released) throws Exception {
        try (LongWork work = LongWork.under(current, PortableMember.LOCK)) {
            loseAndClaim(deployment, current, Resource.lock(PortableMember.LOCK));

            assertThat(released.ask("force")).isEqualTo("true");

            await().until(() -> current.leases() == 0);
            released.acquire();
            work.end();
        }
    }

    private static void follows(Deployment deployment, Redlock current, VersionedMember released) {
        AtomicBoolean works = new AtomicBoolean(true);
        LeaderElection former = current.election(PortableMember.LEADERSHIP, new ElectionListener() {});
        former.keepOthersOutWhile(works::get, PATIENCE.multipliedBy(3));
        former.start();
        await().until(former::isLeader);
        loseAndClaim(deployment, current, Resource.leadership(PortableMember.LEADERSHIP));

        released.ask("compete");

        await().failFast(() -> assertThat(released.ask("leader")).isEqualTo("nobody"))
                .pollInterval(Duration.ofMillis(100))
                .during(TTL.multipliedBy(2))
                .until(() -> true);
        former.disable(CompletableFuture.completedStage(null));
        works.set(false);
        released.await("leads", "true");
    }
}
