// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Twelve namespaces that Camel's rebalancing service spreads over the members. */
@Tag("slow")
@Tag("scenario")
final class RebalancingIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    @Test
    void rebalancesWhenAMemberDiesAndReturns(RedisNodes nodes) throws Exception {
        try (RebalancedMember a =
                        RebalancedMember.start(TestMember.of(nodes, "a").withShortTtl());
                RebalancedMember b =
                        RebalancedMember.start(TestMember.of(nodes, "b").withShortTtl())) {
            assertSpreadWithAThirdThatDies(nodes, a, b);
            await().atMost(TTL.multipliedBy(3).plus(PATIENCE)).until(() -> members(a) == 2 && members(b) == 2);
            assertSpread(a, b, 2, List.of(6L, 6L));

            assertSpreadWithAThirdThatDies(nodes, a, b);
        }
    }

    private static void assertSpreadWithAThirdThatDies(RedisNodes nodes, RebalancedMember a, RebalancedMember b) {
        CompletableFuture<String> up = new CompletableFuture<>();
        try (JvmProcess c = JvmProcess.of(RebalancedMember.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .arguments(nodes.addresses(), "c")
                .onLine(up::complete)
                .start()) {
            await().until(up::isDone); // it joins the cluster before it can gain a namespace
            assertSpread(a, b, 3, List.of(4L, 4L, 4L));
            assertThat(c.isAlive()).isTrue();
            c.kill();
        }
    }

    /** Expects a balance within two periods after all see that many members. The running period counts as the first. */
    private static void assertSpread(RebalancedMember a, RebalancedMember b, int members, List<Long> shares) {
        await().until(() -> members(a) == members && members(b) == members);
        int passesOfA = a.passes();
        int passesOfB = b.passes();

        await().untilAsserted(() -> assertThat(shares(a).values()).containsExactlyElementsOf(shares));

        assertThat(Math.min(a.passes() - passesOfA, b.passes() - passesOfB))
                .as("periods")
                .isLessThanOrEqualTo(3);
    }

    private static long members(RebalancedMember seenBy) {
        return viewsOf(seenBy.member.service).member().members().size();
    }

    /** The number of namespaces per leader, as one member sees it. */
    private static Map<String, Long> shares(RebalancedMember seenBy) {
        return RebalancedMember.NAMESPACES.stream()
                .map(namespace -> TestMember.leaderOf(seenBy.member.peek(namespace)))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
    }
}
