// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.master.MasterComponent;
import org.apache.camel.component.seda.SedaEndpoint;
import org.apache.camel.support.cluster.ClusterServiceSelectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures that users of other cluster services have reported. */
@Tag("camel-contract")
@Tag("slow")
final class CamelCasesIT extends TwoMembers {

    @Test
    void anIsolatedLeaderStopsItsRouteBeforeTheNextStarts(RedisNodes nodes) throws Exception {
        shortenTtl();
        try (NodeLinks links = nodes.links();
                TestMember isolated =
                        TestMember.of(links.addresses(), "isolated").withShortTtl()) {
            isolated.service.setClusterId("both ways");
            isolated.service.setStepDownMargin(1_000L); // a busy machine may need this long to stop a route
            b.service.setClusterId("both ways");
            isolated.route(underPolicy("isolated")).start();
            await().until(() -> journal.has("isolated"));
            b.route(underPolicy("b")).start();

            links.to(0).cut();
            links.to(1).cut();

            await().atMost(TTL.multipliedBy(2).plus(PATIENCE)).until(() -> journal.count("b") > 10);
            List<String> ticks = journal.entries();
            assertThat(ticks.subList(ticks.indexOf("b"), ticks.size())).containsOnly("b");
        }
    }

    @Test
    void ofTwoServicesTheSelectedOneIsUsed(RedisNodes nodes) throws Exception {
        RedlockClusterService second = new RedlockClusterService();
        second.setId("second");
        second.setNodes(nodes.addresses());
        second.setKeyPrefix("second:");
        a.service.setOrder(1);
        second.setOrder(2);
        a.addService();
        a.context.addService(second);
        MasterComponent master = new MasterComponent();
        master.setServiceSelector(ClusterServiceSelectors.order());
        a.context.addComponent("master", master); // the component looks up its service at once

        a.route(ticking("orders", "a")).start();

        await().until(() -> journal.has("a"));
        assertThat(a.service.isLeader("orders")).isTrue();
        assertThat(second.getNamespaces()).isEmpty();
    }

    @Test
    void namespacesHaveSeparateLeadersAndKeys(RedisNodes nodes) throws Exception {
        a.route(ticking("one", "a")).start();
        b.route(ticking("two", "b")).start();

        await().until(() -> journal.has("a") && journal.has("b"));

        await() // the remaining nodes grant shortly after the quorum
                .untilAsserted(() -> assertThat(nodes.get(0).keys("redlock-leader:*"))
                        .containsExactlyInAnyOrder("redlock-leader:one", "redlock-leader:two"));
    }

    @Test
    void aFollowerTakesNothingFromItsQueue() throws Exception {
        shortenTtl();
        a.route(ticking("orders", "a")).start();
        await().until(() -> journal.has("a"));
        b.route(new RouteBuilder() {
                    @Override
                    public void configure() {
                        from("master:orders:seda:in").process(journal.step("b"));
                    }
                })
                .start();
        for (int number = 0; number < 1_000; number++) {
            b.context.createProducerTemplate().sendBody("seda:in", number);
        }

        await().during(TTL).until(() -> !journal.has("b"));
        assertThat(b.context.getEndpoint("seda:in", SedaEndpoint.class).getExchanges())
                .hasSize(1_000);
        a.close();

        await().until(() -> journal.count("b") == 1_000);
    }

    @Test
    void dataLossNeverGivesTwoLeaders(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.route(underPolicy("a")).start();
        await().until(() -> journal.has("a"));
        b.route(underPolicy("b")).start();
        await().until(() -> TestMember.leaderOf(b.peek("orders")).equals(a.id()));

        nodes.forEach(RedisNode::flush);

        await().during(TTL.multipliedBy(2))
                .atMost(TTL.multipliedBy(4))
                .until(() -> Stream.of(a, b)
                                .filter(member -> member.service.isLeader("orders"))
                                .count()
                        < 2);
        await().atMost(TTL.multipliedBy(3).plus(PATIENCE))
                .until(() -> a.service.isLeader("orders") || b.service.isLeader("orders"));
    }

    private RouteBuilder ticking(String namespace, String who) {
        return TestRoutes.master(namespace, "work", journal.step(who));
    }
}
