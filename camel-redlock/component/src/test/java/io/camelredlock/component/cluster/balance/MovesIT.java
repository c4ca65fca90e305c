// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static io.camelredlock.component.Internals.electionOf;
import static io.camelredlock.component.Internals.viewsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.cluster.balance.MoveReadiness;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Map;
import org.apache.camel.Processor;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which namespace moves when a member joins. */
@Tag("slow")
final class MovesIT extends TwoMembers {

    @Test
    void anIdleNamespaceMovesBeforeABusyOne() throws Exception {
        shortenTtl();
        balancing(a, journal.workUntil(workMayEnd, "a")).start();
        await().until(() -> journal.has("a begins") && a.service.isLeader("export"));

        balancing(b, journal.step("b")).start();

        await().until(() -> !a.service.isLeader("export") || !a.service.isLeader("billing"));
        assertThat(a.service.isLeader("billing")).isTrue();
        TestMember.awaitLeader(b.peek("export"));
        assertThat(electionOf(a.peek("export")).readiness())
                .as("a plan that still counts it as led must not choose another in its place")
                .isEqualTo(MoveReadiness.MOVING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveThatDoesNotDrainIsCalledOffAndTriedAgain(boolean master) throws Exception {
        shortenTtl();
        a.context.getShutdownStrategy().setTimeout(1);
        a.service.setBalance(true);
        a.service.setWeight(0);
        a.route(TestRoutes.of(r -> (master
                                ? r.from("master:orders:timer:work?delay=0&period=20")
                                : r.from("timer:work?delay=0&period=20")
                                        .routePolicy(ClusteredRoutePolicy.forNamespace("orders")))
                        .process(journal.workUntil(workMayEnd, "a"))
                        .process(journal.step("next step"))))
                .start();
        await().until(() -> journal.has("a begins"));
        b.service.setBalance(true);
        b.route(ticking("b")).start();

        await().until(() -> electionOf(a.peek("orders")).readiness() == MoveReadiness.NOT_YET);
        assertThat(electionOf(a.peek("orders")).report().transitions())
                .as("the term goes on")
                .isOne();
        workMayEnd.countDown();

        await().until(() -> journal.has("b"));
        assertThat(journal.entries()).startsWith("a begins", "a ends", "next step");
        assertThat(electionOf(a.peek("orders")).report().lastLoss()).isEqualTo("given up in order, for balance");
    }

    @Test
    void aStandbyHandsOverToAMemberWithOtherNamespaces() throws Exception {
        shortenTtl();
        List<String> common = List.of("part 1", "part 2", "part 3");
        a.service.setBalance(true);
        a.service.setWeight(0);
        b.service.setBalance(true);
        for (String namespace : common) {
            a.addService().view(namespace);
            b.addService().view(namespace);
        }
        a.view("old");
        b.view("new");
        a.start();
        await().until(() -> common.stream().allMatch(a.service::isLeader));

        b.start();

        await().until(() -> common.stream().allMatch(b.service::isLeader));
        assertThat(a.service.isLeader("old")).isTrue();
    }

    @Test
    void anOutageChangesNoShare(RedisNodes nodes) throws Exception {
        shortenTtl();
        balancing(a, journal.step("a")).start();
        balancing(b, journal.step("b")).start();
        Map<String, Integer> even = Map.of(a.id(), 1, b.id(), 1);
        await().until(() -> viewsOf(a.service).report().shares().equals(even));

        nodes.forEach(RedisNode::kill);

        await().during(TestMember.TTL.plusSeconds(1))
                .until(() -> !a.service.redlock().hasQuorum());
        assertThat(viewsOf(a.service).report().shares()).isEqualTo(even);
    }

    private static TestMember balancing(TestMember member, Processor billing) throws Exception {
        member.service.setBalance(true);
        return member.route(TestRoutes.master("billing", "billing", billing))
                .route(TestRoutes.of(
                        r -> r.from("master:export:timer:export?delay=3600000").stop()));
    }
}
