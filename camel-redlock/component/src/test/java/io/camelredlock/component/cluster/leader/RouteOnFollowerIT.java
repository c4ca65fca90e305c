// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.List;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A route with a ClusteredRoutePolicy that runs on a follower is reported, and left running. */
@Isolated
@Tag("camel-contract")
final class RouteOnFollowerIT extends TwoMembers {

    private static final String WARNING = "runs on this member, which does not lead 'orders'";
    private static final String DETAIL = "routesOnFollower";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void aRestartOnAllMembersIsReportedUntilTheFollowerStopsTheRoute() throws Exception {
        a.route(underPolicy("a")).start().leading("orders");
        b.route(underPolicy("b")).start();
        awaitMore("a", 1);
        assertThat(health(b).getDetails()).doesNotContainKey(DETAIL);

        restartEverywhere();

        await().until(() -> log.text().contains(WARNING));
        awaitMore("b", 40);
        assertThat(log.text()).containsOnlyOnce(WARNING).contains("Route 'work' runs", "Stop the route", "master:");
        assertThat(health(b).getState()).isEqualTo(HealthCheck.State.UP);
        assertThat(health(b).getDetails()).containsEntry(DETAIL, List.of("work"));
        assertThat(health(a).getDetails()).doesNotContainKey(DETAIL);

        b.context.getRouteController().stopRoute("work");
        assertThat(health(b).getDetails()).doesNotContainKey(DETAIL);
        a.close();
        awaitMore("b", 1);
    }

    @Test
    void underMasterTheSameRestartLeavesOneMemberWorking() throws Exception {
        a.route(ticking("a")).start().leading("orders");
        b.route(ticking("b")).start();

        restartEverywhere();

        journal.clear();
        await().until(() -> journal.entries().size() > 40);
        assertThat(journal.entries().stream().distinct()).hasSize(1);
        assertThat(log.text()).doesNotContain(WARNING);
    }

    /** The policy stops one route at a time, so the other one stays started for as long as the first one works. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFormerLeaderThatStopsItsRoutesIsNotReported(boolean drains) throws Exception {
        ClusteredRoutePolicy policy = ClusteredRoutePolicy.forNamespace("orders");
        a.route(TestRoutes.of(r -> {
                    r.from("timer:one?delay=0").routePolicy(policy).process(journal.workUntil(workMayEnd, "a"));
                    r.from("timer:two?delay=0").routePolicy(policy).process(journal.workUntil(workMayEnd, "a"));
                    r.from("timer:plain?delay=0&period=20").process(journal.step("plain"));
                }))
                .start();
        await().until(() -> journal.count("a begins") == 2);

        if (drains) {
            a.peek("orders").setDisabled(true);
        } else {
            a.service.redlock().beforeCheckpoint(); // ends the lease at once
        }

        awaitMore("plain", 40);
        assertThat(a.service.isLeader("orders")).isFalse();
        assertThat(health(a).getDetails()).doesNotContainKey(DETAIL);
        assertThat(log.text()).doesNotContain(WARNING);
    }

    private void restartEverywhere() throws Exception {
        b.context.getRouteController().stopRoute("work");
        a.context.getRouteController().stopRoute("work");
        a.context.getRouteController().startRoute("work");
        b.context.getRouteController().startRoute("work");
    }

    /** Forty ticks outlast the period of the check. */
    private void awaitMore(String entry, int ticks) {
        long goal = journal.count(entry) + ticks;
        await().until(() -> journal.count(entry) >= goal);
    }

    private static HealthCheck.Result health(TestMember member) {
        return HealthCheckRegistry.get(member.context)
                .getCheck("redlock")
                .orElseThrow()
                .call();
    }
}
