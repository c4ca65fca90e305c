// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Members with {@code balance=true} in one JVM, on one Redis. The tests mostly wait, so they run side by side. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class BalanceIT {

    private static final Duration SETTLED = PATIENCE;
    private static final List<String> NAMESPACES =
            IntStream.range(0, 12).mapToObj(number -> "part-" + number).toList();

    /** The permissions of an ACL user for locks and elections. Balancing needs no others. */
    private static final String PERMISSIONS =
            "worker on >password resetkeys ~redlock* ~{redlock* resetchannels &redlock* -@all"
                    + " +auth +hello +client|setname +eval +evalsha +info +ping +script|load +select +subscribe +unsubscribe +time"
                    + " +get +set +del +pttl +pexpire +hset +hmget +hdel +zadd +zrem +zrange +zremrangebyscore +publish";

    private final RedisNodes nodes = RedisNodes.start(1);
    private final List<TestMember> members = new ArrayList<>();

    @BeforeEach
    void createUser() {
        nodes.get(0).command("ACL", ("SETUSER " + PERMISSIONS).split(" "));
    }

    @AfterEach
    void stop() {
        members.forEach(TestMember::close);
        nodes.close();
    }

    @Test
    void weightsSetTheSharesAndAStandbyTakesOver() throws Exception {
        TestMember standby = start("standby", 0);
        awaitLoads(12);
        MeterRegistry meters = new SimpleMeterRegistry();
        TestMember big = member("big", 2);
        big.context.getRegistry().bind("meters", meters);
        start(big);
        TestMember small = start("small", 1);
        awaitLoads(0, 8, 4);

        assertThat(moves(standby)).isEqualTo(12);
        assertThat(meters.get("redlock.balance.share").gauge().value()).isEqualTo(8);
        assertThat(viewsOf(small.service).report().asMap())
                .containsEntry("shares", Map.of(standby.id(), 0, big.id(), 8, small.id(), 4));
        await().untilAsserted(this::assertAllKnowTheLeaders);
        await("followers send nothing for a namespace")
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
        Callable<Boolean> tookSixBackTwice = () -> {
            nodes.get(0).command("ZADD", key, "1e15", "idler 1 1 AA== AA==", "1e15", "what another program wrote");
            return moves(a) == 12 && led(a).size() == 12;
        };

        await().during(TTL.plusSeconds(1)).atMost(SETTLED.multipliedBy(2)).until(tookSixBackTwice);
        assertThat(viewsOf(a.service).report().shares()).isEqualTo(Map.of(a.id(), 6, "idler", 6));
    }

    @Test
    void theSharesReturnAfterRedisHasRestartedEmpty() throws Exception {
        start("a", 1);
        start("b", 1);
        awaitLoads(6, 6);

        nodes.get(0).kill();
        awaitLoads(0, 0);
        nodes.get(0).restartEmpty();
        createUser();

        awaitLoads(6, 6);
    }

    @Test
    void everyNamespaceHasALeaderIfRedisRefusesTheMemberList() throws Exception {
        RedisNode node = nodes.get(0);
        node.command("ACL", "SETUSER", "worker", "-zadd", "-zrem", "-zrange", "-zremrangebyscore");
        TestMember a = member("a", 1);
        TestMember b = member("b", 1);
        members.forEach(member -> member.service.setTakeover(Takeover.GUARDED)); // The roll call needs those commands.

        start(a);
        awaitLoads(12, 0);
        start(b);
        await().untilAsserted(this::assertAllKnowTheLeaders);
        await().until(() -> viewsOf(b.service).report().shares().equals(Map.of(b.id(), 12)));
        a.close();

        awaitLoads(0, 12);
    }

    @Test
    void namespacesMoveOnceAlthoughEachNewLeaderMustWait() throws Exception {
        TestMember a = member("a", 1);
        TestMember b = member("b", 1);
        members.forEach(member -> member.service.setTakeover(Takeover.STRICT));
        start(a);
        awaitLoads(12, 0);
        start(b);

        awaitLoads(6, 6);
        assertThat(moves(a)).isEqualTo(6);
    }

    @Test
    void routesWithAClusteredRoutePolicyMoveToo() throws Exception {
        for (String name : List.of("a", "b")) {
            member(name, 1).route(new ClusteredRoutes()).start();
            await().atMost(SETTLED)
                    .untilAsserted(() -> assertThat(members)
                            .extracting(BalanceIT::startedRoutes)
                            .containsOnly(12L / members.size()));
        }
    }

    private static long startedRoutes(TestMember member) {
        return NAMESPACES.stream()
                .filter(id ->
                        member.context.getRouteController().getRouteStatus(id).isStarted())
                .count();
    }

    private TestMember member(String name, int weight) {
        TestMember member = TestMember.of(nodes, name).withShortTtl();
        members.add(member);
        member.service.setUsername("worker");
        member.service.setPassword("password");
        member.service.setBalance(true);
        member.service.setWeight(weight);
        return member;
    }

    private TestMember start(String name, int weight) throws Exception {
        return start(member(name, weight));
    }

    private static TestMember start(TestMember member) throws Exception {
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
        return NAMESPACES.stream().filter(member.service::isLeader).toList();
    }

    private static long moves(TestMember member) {
        FeatureCounters counters = viewsOf(member.service).member().engine().counters();
        return NAMESPACES.stream()
                .mapToLong(namespace -> counters.get(FeatureCounters.Event.MOVE, namespace))
                .sum();
    }

    private static final class ClusteredRoutes extends RouteBuilder {

        @Override
        public void configure() throws Exception {
            for (String namespace : NAMESPACES) {
                from("timer:" + namespace)
                        .routeId(namespace)
                        .routePolicy(ClusteredRoutePolicy.forNamespace(namespace))
                        .stop();
            }
        }
    }
}
