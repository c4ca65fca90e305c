// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.TestRoutes;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.CamelContext;
import org.apache.camel.Endpoint;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.component.master.MasterComponent;
import org.apache.camel.component.master.MasterConsumer;
import org.apache.camel.component.master.MasterEndpoint;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.cluster.RebalancingCamelClusterService;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code master:} route of our service gets our consumer or does not start. Other services keep Camel's. */
@Tag("camel-contract")
final class LeaderEndpointIT extends LeavingLeader {

    private static final String TIMER = "timer:work?delay=0&period=20";
    private static final String SOURCE = "master:orders:" + TIMER;

    @Test
    void aWrappedServiceIsRefused() throws Exception {
        a.context.addService(new RebalancingCamelClusterService(a.context, a.service, 1_000));
        a.route(TestRoutes.master("orders", "work", journal.step("works")));

        assertThatItIsRefused(a.context::start);
    }

    @Test
    void aHandMadeEndpointIsRefused() throws Exception {
        MasterComponent master = a.addService().context.getComponent("master", MasterComponent.class);
        Endpoint own = new MasterEndpoint(SOURCE, master, a.service, "orders", TIMER);

        assertThatItIsRefused(() -> start(r -> r.from(own).process(journal.step("works"))));
    }

    private void assertThatItIsRefused(ThrowingCallable start) {
        assertThatThrownBy(start)
                .hasStackTraceContaining("namespace 'orders'")
                .hasStackTraceContaining("do not wrap it, and give from() a URI");
        assertThat(journal.entries()).isEmpty();
    }

    @Test
    void anEndpointThatTheApplicationHasFetchedBeforeTheStartWorks() throws Exception {
        Endpoint fetched = a.addService().context.getEndpoint(SOURCE);

        start(r -> r.from(fetched).routeId("work").process(journal.step("works")));

        awaitEntry("works");
        assertThat(a.consumes("work")).isTrue();
    }

    @Test
    void theRouteOfAnotherServiceKeepsCamelsConsumerAndOutlastsOurTerm(@TempDir Path folder) throws Exception {
        addOtherService(folder);
        start(r -> {
            r.from("other:orders:timer:other?period=20").routeId("other").process(journal.step("other works"));
            r.from(SOURCE).routeId("work").process(journal.step("works"));
        });
        awaitEntry("works");
        assertThat(a.context.getRoute("other").getConsumer()).isExactlyInstanceOf(MasterConsumer.class);

        end("disable");
        awaitEndOfLease();
        journal.clear();

        awaitEntry("other works");
        assertThat(journal.has("works")).isFalse();
        a.close(); // before its folder goes
    }

    @Test
    void theRouteOfAnotherServiceCannotStopItsConsumerFirst(@TempDir Path folder) throws Exception {
        addOtherService(folder);

        assertThatThrownBy(() -> start(r -> r.from("other:orders:" + TIMER)
                        .routePolicy(TestRoutes.stopConsumerFirst())
                        .log("works")))
                .rootCause()
                .hasMessageContainingAll("stopConsumerFirst", "RedlockClusterService");
    }

    private void addOtherService(Path folder) throws Exception {
        FileLockClusterService files = new FileLockClusterService();
        files.setRoot(folder.toString());
        a.context.addService(files);
        MasterComponent other = new MasterComponent();
        other.setService(files);
        a.context.addComponent("other", other);
        MasterComponent ours = new MasterComponent();
        ours.setService(a.service);
        a.context.addComponent("master", ours);
    }

    @Test
    void javaAndJmxTellWhetherTheMemberLeads() throws Exception {
        try (CamelContext camel = new DefaultCamelContext()) {
            camel.getCamelContextExtension().setName("managed-master");
            camel.addService(a.service);
            camel.addRoutes(TestRoutes.master("orders", "work", journal.step("works")));
            camel.start();
            awaitEntry("works");
            MasterConsumer consumer =
                    (MasterConsumer) camel.getRoutes().getFirst().getConsumer();
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            ObjectName name = server.queryNames(
                            new ObjectName("*:context=managed-master,type=consumers,name=LeaderConsumer*"), null)
                    .iterator()
                    .next();
            assertThat(consumer.isMaster()).isTrue();
            assertThat(server.getAttribute(name, "Master")).isEqualTo(true);

            end("disable");

            await().until(() -> !consumer.isMaster());
            assertThat(server.getAttribute(name, "Master")).isEqualTo(false);
            assertThat(server.queryNames(new ObjectName("*:context=managed-master,type=endpoints,name=*master*"), null))
                    .singleElement()
                    .satisfies(endpoint -> assertThat(server.getAttribute(endpoint, "Namespace"))
                            .isEqualTo("orders"));
        }
    }
}
