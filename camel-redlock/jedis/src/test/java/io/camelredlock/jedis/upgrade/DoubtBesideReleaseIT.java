// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.claim.LongWork;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * A member of the previous release knows no doubt. Its grants must still end one, and no lease may move to new data
 * while that member could have overtaken it unseen (S-J2, S-J7).
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
final class DoubtBesideReleaseIT {

    private interface Steps {
        void run(Scene scene) throws Exception;
    }

    private record Scene(RedisNodes nodes, NodeLinks links, Redlock current, VersionedMember released) {}

    @TestFactory
    List<DynamicTest> scenarios() {
        Scenarios scenarios = new Scenarios(3);
        for (String mode : List.of("GUARDED", "ROLL_CALL")) {
            scenarios
                    .add(mode + " overtakes", on(1, mode, DoubtBesideReleaseIT::resumeThenBeOvertaken))
                    .add(mode + " overtakes before a flush", on(1, mode, DoubtBesideReleaseIT::overtakeAndFlush));
        }
        return scenarios
                .add("it overtakes on three nodes", on(3, "GUARDED", DoubtBesideReleaseIT::resumeThenBeOvertaken))
                .add("the gain begins after it has gone", on(1, "GUARDED", DoubtBesideReleaseIT::outliveRelease))
                .tests();
    }

    private static Scenarios.Scenario on(int nodes, String mode, Steps steps) {
        return Deployment.safe(RedisNodes.builder().nodes(nodes), deployment -> {
            VersionedMember released = deployment.released("ttl=5000 clusterId=test addressLag=0 takeover=" + mode);
            NodeLinks links = deployment.nodes().links();
            JedisOptions login = Engines.at(links.addresses())
                    .username("worker")
                    .password("password")
                    .build();
            try (Redlock current = JedisRedlock.connect(
                    login, Engines.ttl(Duration.ofSeconds(5)).build())) {
                steps.run(new Scene(deployment.nodes(), links, Engines.connected(current), released));
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
    }

    private static void resumeThenBeOvertaken(Scene scene) throws Exception {
        try (LongWork work = LongWork.under(scene.current(), PortableMember.LOCK)) {
            LeaseWatch watch = LeaseWatch.of(work.lease());
            scene.links().cut();
            await().until(watch::isInDoubt);
            Engines.assertGone(scene.nodes(), Engines.key(PortableMember.LOCK));
            scene.links().heal();
            await().failFast(watch::hasEnded).until(watch::isValid);
            assertThat(scene.released().ask("try")).isEqualTo("false");

            assertOvertaken(scene, work, () -> {});
        }
    }

    private static void overtakeAndFlush(Scene scene) throws Exception {
        try (LongWork work = LongWork.under(scene.current(), PortableMember.LOCK)) {
            assertOvertaken(scene, work, scene.nodes().get(0)::flush);
        }
    }

    private static void assertOvertaken(Scene scene, LongWork work, Runnable meanwhile) {
        LeaseWatch watch = LeaseWatch.of(work.lease());
        scene.links().cut();
        scene.released().acquire();
        scene.released().ask("release");
        assertThat(watch.isInDoubt()).isTrue();

        meanwhile.run();
        scene.links().heal();

        await().failFast("the work goes on after another holder", watch::isValid)
                .until(watch::hasEnded);
        work.end();
        scene.released().acquire();
    }

    private static void outliveRelease(Scene scene) throws Exception {
        Redlock current = scene.current();
        await().until(() -> current.rollCallObstacle().orElse("").contains("an earlier release"));
        assertThat(current.nodes().getFirst().remark()).doesNotContain("takeover");

        scene.released().close();

        await().atMost(PATIENCE.multipliedBy(2))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> current.rollCallObstacle().isEmpty());
        try (LongWork work = LongWork.under(current, PortableMember.LOCK)) {
            scene.nodes().get(0).flush();
            await().until(LeaseWatch.of(work.lease())::hasMetOutage);
            work.succeed();
        }
    }
}
