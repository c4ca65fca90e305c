// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static io.camelredlock.component.TestMember.SOON;
import static io.camelredlock.component.TestMember.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.internal.engine.Counters;
import io.camelredlock.core.Membership;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members with {@code balance=true} in one JVM, on one Redis. The tests mostly wait, so they run side by side. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class BalanceIT {

    private static final Duration SETTLED = SOON.multipliedBy(3);
    private static final List<String> NAMESPACES =
            IntStream.range(0, 12).mapToObj(number -> "part-" + number).toList();

    private final RedisNodes nodes = RedisNodes.start(1);
    private final List<TestMember> members = new ArrayList<>();

    @AfterEach
    void stop() {
        members.forEach(TestMember::close);
        nodes.close();
    }

    @Test
    void weightsSetTheSharesAndAStandbyTakesOver() throws Exception {
        TestMember standby = start("standby", 0);
        awaitLoads(12);
        TestMember big = start("big", 2);
        TestMember small = start("small", 1);
        awaitLoads(0, 8, 4);

        assertThat(moves(standby)).isEqualTo(12);
        assertThat(small.service.views().report().asMap())
                .containsEntry("shares", Map.of(standby.id(), 0, big.id(), 8, small.id(), 4));
        await().atMost(SOON).untilAsserted(this::assertAllKnowTheLeaders);
        await("followers send nothing for a namespace")
                .atMost(SOON)
                .until(() -> members.stream()
                        .allMatch(member -> member.service.redlock().waiters() == 0));

        big.close();
        small.close();
        awaitLoads(12, 0, 0);
    }

    @Test
    void whatAnOperatorDisablesMovesAwayAndTheSharesStayEven() throws Exception {
        TestMember a = start("a", 1);
        awaitLoads(12);
        TestMember b = start("b", 1);
        awaitLoads(6, 6);
        String disabled = led(a).get(0);

        a.peek(disabled).setDisabled(true);
        await().atMost(SETTLED).until(() -> led(b).contains(disabled) && led(a).size() == 6);
        assertThat(moves(b)).isOne();

        NAMESPACES.forEach(namespace -> b.peek(namespace).setDisabled(true));
        awaitLoads(11, 0);
        a.peek(disabled).setDisabled(false);
        awaitLoads(12, 0);
    }

    @Test
    void movesCeaseBesideAListedMemberThatTakesNothing() throws Exception {
        TestMember a = start("a", 1);
        awaitLoads(12);
        String key = nodes.get(0).keys("redlock-node:group:*").iterator().next();
        Membership group = a.service.redlock().membership().group(key.substring("redlock-node:group:".length()));
        nodes.get(0).command("ZADD", key, "1e15", "idler 1 1 AA== AA==");
        nodes.get(0).command("ZADD", key, "1e15", "what another program wrote");

        await().atMost(SETTLED).until(() -> {
            nodes.get(0).command("ZADD", key, "1e15", "idler 1 1 AA== AA==");
            return moves(a) == 6 && led(a).size() == 12;
        });
        await().during(TTL.plusSeconds(1)).atMost(SETTLED).until(() -> moves(a) == 6 && led(a).size() == 12);
        assertThat(group.members()).hasSize(3);
    }

    @Test
    void theSharesReturnAfterRedisHasRestartedEmpty() throws Exception {
        start("a", 1);
        start("b", 1);
        awaitLoads(6, 6);

        nodes.get(0).kill();
        awaitLoads(0, 0);
        nodes.get(0).restartEmpty();

        awaitLoads(6, 6);
    }

    @Test
    void everyNamespaceHasALeaderIfRedisRefusesTheMemberList() throws Exception {
        RedisNode node = nodes.get(0);
        node.command("ACL", "SETUSER", "default", "-zadd", "-zrem", "-zrange", "-zremrangebyscore");

        TestMember a = start("a", 1);
        awaitLoads(12);
        TestMember b = start("b", 1);
        await().atMost(SOON).untilAsserted(this::assertAllKnowTheLeaders);
        assertThat(b.service.views().report().shares()).containsOnlyKeys(b.id());
        a.close();

        awaitLoads(0, 12);
    }

    private TestMember start(String name, int weight) throws Exception {
        TestMember member = TestMember.of(nodes, name);
        members.add(member);
        member.service.setBalance(true);
        member.service.setWeight(weight);
        member.addService();
        for (String namespace : NAMESPACES) {
            member.view(namespace);
        }
        return member.start();
    }

    /** Waits until the members lead so many namespaces, in the order of their starts. */
    private void awaitLoads(Integer... loads) {
        await().atMost(SETTLED)
                .untilAsserted(() -> assertThat(members)
                        .extracting(member -> led(member).size())
                        .containsExactly(loads));
    }

    private void assertAllKnowTheLeaders() {
        for (TestMember leader : members) {
            for (String namespace : led(leader)) {
                assertThat(members)
                        .extracting(member -> TestMember.leaderOf(member.peek(namespace)))
                        .containsOnly(leader.id());
            }
        }
    }

    private static List<String> led(TestMember member) {
        return NAMESPACES.stream()
                .filter(namespace -> member.peek(namespace).getLocalMember().isLeader())
                .toList();
    }

    private static long moves(TestMember member) {
        Counters counters = member.service.views().member().engine().counters();
        return NAMESPACES.stream()
                .mapToLong(namespace -> counters.get(Counters.Event.MOVE, namespace))
                .sum();
    }
}
