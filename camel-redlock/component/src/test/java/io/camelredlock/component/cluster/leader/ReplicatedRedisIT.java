// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.CamelContext;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code master:} routes of two camel-main applications on replicated Redis, configured by properties alone. */
@Tag("slow")
@Tag("scenario")
@Tag("smoke")
final class ReplicatedRedisIT {

    private static final Duration FAIL_OVER = Duration.ofSeconds(60);

    /** The fencing token of each exchange, in the order of the work. */
    private final List<Long> tokens = new CopyOnWriteArrayList<>();

    @Test
    void workResumesInANewTermAfterASentinelFailOver() throws Exception {
        try (RedisNodes nodes = RedisNodes.builder()
                        .sentinel()
                        .password("data")
                        .sentinelPassword("watch")
                        .start();
                CamelContext a = member(nodes);
                CamelContext b = member(nodes)) {
            await().atMost(FAIL_OVER).until(() -> !tokens.isEmpty());
            long before = lastToken();

            RedisNode old = nodes.get(0);
            old.kill();
            nodes.replication().awaitPromotion(old);

            await().atMost(FAIL_OVER).until(() -> lastToken() > before);
            assertThat(nodes.replication().master(0).get("redlock-leader:orders"))
                    .isPresent();
            assertThat(List.of(a, b)).filteredOn(ReplicatedRedisIT::leads).hasSize(1);
        }
        assertThat(tokens).isSorted();
    }

    @Test
    void workGoesOnWhenAShardFailsOverAndMovesWhenItsMemberStops() throws Exception {
        try (RedisNodes nodes = RedisNodes.builder().cluster().password("data").start();
                CamelContext a = member(nodes);
                CamelContext b = member(nodes)) {
            await().atMost(FAIL_OVER).until(() -> !tokens.isEmpty());

            RedisNode old = nodes.get(0);
            assertThat(nodes.replication().failOver(0)).isNotSameAs(old);
            int done = tokens.size();
            await().atMost(FAIL_OVER).until(() -> tokens.size() > done && (leads(a) || leads(b)));
            long before = lastToken();

            (leads(a) ? a : b).stop();

            await().atMost(FAIL_OVER).until(() -> lastToken() > before);
        }
        assertThat(tokens).isSorted();
    }

    private CamelContext member(RedisNodes nodes) {
        Main main = new Main();
        Map.of(
                        "nodes",
                        nodes.addresses(),
                        "key-prefix",
                        "redlock:",
                        "ttl",
                        "4s",
                        "password",
                        "data",
                        "sentinel-password",
                        "watch")
                .forEach((option, value) -> main.addInitialProperty("camel.cluster.redlock." + option, value));
        main.configure()
                .addRoutesBuilder(TestRoutes.of(r -> r.from("master:orders:timer:work?delay=0&period=50")
                        .routePolicy(new RedlockLeadershipPolicy())
                        .process(exchange ->
                                tokens.add(exchange.getProperty(RedlockConstants.FENCING_TOKEN, Long.class)))));
        main.start();
        return main.getCamelContext();
    }

    private static boolean leads(CamelContext member) {
        return member.hasService(RedlockClusterService.class).isLeader("orders");
    }

    private long lastToken() {
        return tokens.getLast();
    }
}
