// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.component.RedlockClusterEvent.Kind;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNodes;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.spi.CamelEvent;
import org.apache.camel.support.EventNotifierSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The members of a cluster, as views, listeners and consumers report them. */
final class ClusterMembersIT extends TwoMembers {

    @Test
    void everyViewListsMembersAndLeader() throws Exception {
        shortenTtl();
        a.start();
        b.start();
        a.leading("orders");
        b.leading("bills");

        for (String namespace : new String[] {"orders", "bills"}) {
            awaitMembers(a, namespace, a.id(), b.id());
            awaitMembers(b, namespace, b.id(), a.id());
        }

        awaitLeader(b, "orders", a.id());
        awaitLeader(b, "bills", b.id());
        awaitLeader(a, "bills", b.id());
    }

    @Test
    void equalNamesGetDistinctIds() throws Exception {
        shortenTtl();
        b.service.setMemberId("a");
        a.start();
        b.start();

        assertThat(a.id()).isNotEqualTo(b.id());
        awaitMembers(a, "orders", a.id(), b.id());
    }

    @Test
    void anOrderlyStopRemovesTheMember() throws Exception {
        shortenTtl();
        a.context.getManagementStrategy().addEventNotifier(new EventNotifierSupport() {
            @Override
            public void notify(CamelEvent event) {
                if (event instanceof RedlockClusterEvent ours
                        && (ours.getKind() == Kind.MEMBER_JOINED || ours.getKind() == Kind.MEMBER_LEFT)) {
                    journal.write(ours.getKind() + " " + ours.getDetail());
                }
            }
        });
        a.start();
        b.start();
        awaitMembers(a, "orders", a.id(), b.id());

        String left = b.id();
        await().until(() -> journal.has("MEMBER_JOINED " + left)); // otherwise it may leave before a listener sees it
        b.close();

        awaitMembers(a, "orders", a.id());
        await().until(() -> journal.has("MEMBER_LEFT " + left));
        assertThat(journal.entries())
                .containsExactly("MEMBER_JOINED " + a.id(), "MEMBER_JOINED " + left, "MEMBER_LEFT " + left);
        assertThat(viewsOf(a.service).report().members()).containsExactly(a.id());
    }

    @Test
    @Tag("slow")
    void anIsolatedMemberExpires(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.service.setClusterId("both ways"); // the members reach the nodes at different addresses
        a.start();
        try (NodeLinks links = nodes.links();
                TestMember c = TestMember.of(links.addresses(), "c").withShortTtl()) {
            c.service.setClusterId("both ways");
            c.start();
            awaitMembers(a, "orders", a.id(), c.id());

            links.cut();

            await().atMost(TTL.multipliedBy(4).plus(PATIENCE))
                    .untilAsserted(() -> assertThat(ids(a, "orders")).containsExactly(a.id()));
        }
    }

    @Test
    void aStoppedServiceIsNoMember() throws Exception {
        shortenTtl();
        a.start();
        b.start();
        awaitMembers(a, "orders", a.id(), b.id());

        b.service.stop();
        awaitMembers(a, "orders", a.id());
        b.service.start();

        awaitMembers(a, "orders", a.id(), b.id());
    }

    @Test
    void aConsumerSeesMembersWithoutJoining(RedisNodes nodes) throws Exception {
        shortenTtl();
        a.start();
        try (DefaultCamelContext observer = new DefaultCamelContext()) {
            RedlockComponent component = new RedlockComponent();
            component.getConfiguration().setNodes(nodes.addresses());
            component.getConfiguration().setKeyPrefix("redlock:");
            component.getConfiguration().setTtl(TTL.toMillis());
            observer.addComponent("redlock", component);
            observer.addRoutes(new RouteBuilder() {
                @Override
                public void configure() {
                    from("redlock:orders?initialEvent=false").process(this::write);
                }

                private void write(Exchange exchange) {
                    journal.write(exchange.getMessage().getBody() + " "
                            + exchange.getMessage().getHeader(RedlockConstants.MEMBER));
                }
            });
            observer.start();

            b.start();
            await().until(() -> journal.has("memberJoined " + b.id()));
            String left = b.id();
            b.close();
            await().until(() -> journal.has("memberLeft " + left));
            awaitMembers(a, "orders", a.id());
        }
    }

    private static void awaitMembers(TestMember member, String namespace, String... expected) throws Exception {
        RedlockClusterView view = member.view(namespace);
        await().untilAsserted(() -> assertThat(view.getMembers().stream().map(CamelClusterMember::getId))
                .containsExactly(expected));
    }

    private static Stream<String> ids(TestMember member, String namespace) throws Exception {
        return member.view(namespace).getMembers().stream().map(CamelClusterMember::getId);
    }

    private static void awaitLeader(TestMember member, String namespace, String expected) throws Exception {
        RedlockClusterView view = member.view(namespace);
        await().untilAsserted(() -> assertThat(view.getMembers().stream()
                        .filter(CamelClusterMember::isLeader)
                        .map(CamelClusterMember::getId))
                .containsExactly(expected));
    }
}
