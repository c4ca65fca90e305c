// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.drill;

import static io.camelredlock.component.drill.DrillBench.POLL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.testkit.LeaderChangeDrill;
import io.camelredlock.testkit.LeaderChangeDrill.Fault;
import io.camelredlock.testkit.LeaderChangeDrill.Member;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A drill that would prove nothing fails with its cause, whatever it tolerates, and leaves nothing running. */
final class DrillRefusalsIT {

    private final DrillBench bench = new DrillBench();

    @Test
    void membersWithAnEmbeddedRedisEach() {
        assertRefused(bench.drill(nodes -> bench.sound("embedded")), "does not use the drill's Redis");
    }

    @Test
    void aSecondMemberOnAnotherRedis() {
        try (RedisNodes other = RedisNodes.start(1)) {
            assertRefused(
                    bench.drill(nodes -> bench.sound(bench.contexts.isEmpty() ? nodes : other.addresses())),
                    "different Redis servers");
        }
    }

    @Test
    @Tag("thorough")
    void oneContextForBothMembers() {
        assertRefused(
                bench.drill(nodes -> bench.contexts.isEmpty() ? bench.sound(nodes) : new Member(bench.contexts.get(0))),
                "returned a context twice");
    }

    @Test
    @Tag("slow")
    @Tag("lengthy")
    void aRefusedLogin() {
        DrillBench withPassword = new DrillBench(service -> service.setPassword("secret"));

        assertThatThrownBy(withPassword.drill(withPassword::sound)::run)
                .hasMessageContainingAll("refused the first member's login", "LeaderChangeDrill.properties(nodes)")
                .hasMessageNotContaining("secret");
        withPassword.assertNothingRuns();
    }

    @Test
    @Tag("slow")
    @Tag("lengthy")
    void lostLeasesWithoutACommonClusterId() {
        assertRefused(bench.drill(bench::sound).lostLeases(), "clusterId");
    }

    @Test
    void noClusteredRoute() {
        assertRefused(
                bench.drill(nodes ->
                                bench.member(nodes, routes -> routes.from(POLL).process(exchange -> bench.moveAll())))
                        .patience(Duration.ofSeconds(1)),
                "has no clustered route");
    }

    @Test
    @Tag("slow")
    void anUnclusteredRouteBesideAClusteredOne() {
        assertRefused(
                bench.drill(nodes -> bench.member(nodes, routes -> {
                    routes.from("master:other:timer:other").stop();
                    routes.from(POLL).process(exchange -> bench.moveAll());
                })),
                "the route that carries them is not clustered");
    }

    @Test
    void nothingArrives() {
        assertRefused(
                bench.drill(nodes -> bench.member(
                                nodes,
                                routes -> routes.from("master:items:" + POLL).stop()))
                        .patience(Duration.ofSeconds(2)),
                "Nothing arrived");
    }

    @Test
    @Tag("thorough")
    void itemsOfAnEarlierRun() {
        bench.target.add(0);

        assertRefused(bench.drill(bench::sound), "before any was sent");
    }

    @Test
    @Tag("thorough")
    void aReaderThatHidesRepetitions() {
        LeaderChangeDrill drill =
                new LeaderChangeDrill(bench::sound, bench.source::add, () -> Set.copyOf(bench.target));

        assertThatThrownBy(drill::run).hasMessageContaining("returned a Set");
    }

    @Test
    @Tag("thorough")
    void aReaderThatForgets() {
        LeaderChangeDrill drill = new LeaderChangeDrill(bench::sound, bench.source::add, () -> {
            List<Integer> fresh = new ArrayList<>(bench.target);
            bench.target.removeAll(fresh);
            return fresh;
        });

        assertThatThrownBy(drill::run).hasMessageContaining("no longer returns items");
    }

    @Test
    @Tag("thorough")
    void aSenderThatFails() {
        IOException full = new IOException("The disk is full.");
        LeaderChangeDrill drill = new LeaderChangeDrill(
                bench::sound,
                item -> {
                    throw full;
                },
                () -> bench.target);

        assertThatThrownBy(drill::run)
                .hasMessageContainingAll("The sender failed at item 0", "The disk is full.")
                .hasRootCause(full);
        assertThat(bench.contexts).hasSize(2).allMatch(context -> context.isStopped());
    }

    @Test
    void aMemberThatFailsToStart() {
        IOException taken = new IOException("The port is taken.");
        LeaderChangeDrill drill = bench.drill(nodes -> {
            if (!bench.contexts.isEmpty()) {
                throw taken;
            }
            return bench.sound(nodes);
        });

        assertThatThrownBy(drill::run).isSameAs(taken);
        bench.assertNothingRuns();
    }

    @Test
    @Tag("slow")
    void membersThatFailToStop() {
        assertRefused(
                bench.drill(nodes -> new Member(bench.sound(nodes).camel(), () -> {
                    throw new IOException("A bean refuses.");
                })),
                "A member failed to stop: java.io.IOException: A bean refuses.");
    }

    @Test
    void badSettings() {
        LeaderChangeDrill drill = bench.drill(bench::sound);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> drill.interval(Duration.ZERO))
                .withMessageStartingWith("interval");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> drill.patience(Duration.ZERO))
                .withMessageStartingWith("patience");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> drill.tolerate(Fault.MISSING, -1))
                .withMessageStartingWith("maximum");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LeaderChangeDrill.properties(" "))
                .withMessageStartingWith("nodes");
        assertThatNullPointerException().isThrownBy(() -> drill.crashes(null)).withMessage("launcher");
    }

    private void assertRefused(LeaderChangeDrill drill, String cause) {
        drill.tolerate(Fault.MISSING).tolerate(Fault.REPEATED).tolerate(Fault.STANDSTILL);

        assertThatThrownBy(drill::run).isInstanceOf(AssertionError.class).hasMessageContaining(cause);
        bench.assertNothingRuns();
    }
}
