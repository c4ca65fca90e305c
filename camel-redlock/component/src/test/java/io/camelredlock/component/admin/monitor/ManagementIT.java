// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.fixture.TestMember.TTL;
import static io.camelredlock.component.fixture.TestMember.awaitLeader;
import static io.camelredlock.component.fixture.TestMember.leaderOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.console.DevConsole;
import org.apache.camel.console.DevConsole.MediaType;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** MBeans and dev console of two cluster services in one context. */
final class ManagementIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final DefaultCamelContext context = new DefaultCamelContext();
    private RedlockClusterService one;
    private RedlockClusterService two;
    private MBeanServer server;

    @BeforeEach
    void startContext(RedisNodes nodes) throws Exception {
        context.getCamelContextExtension().setName("managed");
        one = service(nodes, "one");
        two = service(nodes, "two");
        context.addService(one);
        context.addService(two);
        context.start();
        server = context.getManagementStrategy().getManagementAgent().getMBeanServer();
    }

    @AfterEach
    void stopContext() {
        context.stop();
    }

    private static RedlockClusterService service(RedisNodes nodes, String id) {
        RedlockClusterService service = new RedlockClusterService();
        service.setId(id);
        service.setNodes(nodes.addresses());
        service.setKeyPrefix(id + ":");
        service.setTtl(TTL.toMillis());
        return service;
    }

    @Test
    void eachServiceAndViewHasAnMBean() throws Exception {
        awaitLeader(one.getView("orders"));
        two.getView("bills").setDisabled(true);

        assertThat(attribute("service=\"one\"", "Leading")).isEqualTo(List.of("orders"));
        assertThat(attribute("service=\"one\"", "MemberId"))
                .isEqualTo(viewsOf(one).member().id());
        assertThat(attribute("service=\"one\"", "Quorum")).isEqualTo(true);
        assertThat(attribute("service=\"two\"", "Namespaces")).isEqualTo(List.of("bills"));
        assertThat(attribute("service=\"two\"", "Leading")).isEqualTo(List.of());
        assertThat(attribute(view("one", "orders"), "Role")).isEqualTo("leader");
        assertThat(attribute(view("one", "orders"), "LeaderId"))
                .isEqualTo(viewsOf(one).member().id());
        assertThat((long) attribute(view("one", "orders"), "FencingToken")).isPositive();
        assertThat((long) attribute(view("one", "orders"), "ValidityMillis")).isBetween(1L, TTL.toMillis());
        awaitCounted(view("one", "orders"));
        assertThat(attribute(view("two", "bills"), "Role")).isEqualTo("disabled");
    }

    @Test
    void aViewCanBeDisabledAndEnabled() throws Exception {
        awaitLeader(one.getView("orders"));

        invoke(view("one", "orders"), "disable");
        await().until(() -> attribute(view("one", "orders"), "Role").equals("disabled"));
        invoke(view("one", "orders"), "enable");

        awaitLeader(one.getView("orders"));
    }

    @Test
    void resignsAndCompetesAgain(RedisNodes nodes) throws Exception {
        awaitLeader(one.getView("orders"));
        awaitCounted(view("one", "orders")); // otherwise it has no leadership to lose
        try (TestMember b = TestMember.of(nodes, "b").withShortTtl()) {
            b.service.setKeyPrefix("one:");
            b.start();
            RedlockClusterView ofB = b.view("orders");
            await() // it has been competing since then
                    .until(() -> leaderOf(ofB).equals(viewsOf(one).member().id()));

            invoke(view("one", "orders"), "resign");

            awaitLeader(ofB);
            await().until(() -> attribute(view("one", "orders"), "Role").equals("follower"));
            assertThat(attribute(view("one", "orders"), "LastLoss")).asString().isNotEmpty();
        }
        awaitLeader(one.getView("orders"));
    }

    @Test
    void mBeansAreGoneWithTheirService() throws Exception {
        one.getView("orders");
        assertThat(names("service=\"one\",*")).hasSize(2);

        context.removeService(one);
        one.shutdown();

        assertThat(names("service=\"one\",*")).isEmpty();
        assertThat(names("service=\"two\",*")).hasSize(1);
    }

    @Test
    void servicesWithOneIdStaySeparate(RedisNodes nodes) throws Exception {
        RedlockClusterService twin = service(nodes, "one");
        context.addService(twin);
        twin.start();
        assertThat(names("service=\"one-2\",*")).hasSize(1);
        assertThat(HealthCheckRegistry.get(context).getCheck("redlock-one-2")).isPresent();

        context.removeService(twin);
        twin.shutdown();

        assertThat(names("service=\"one-2\",*")).isEmpty();
        assertThat(names("service=\"one\",*")).hasSize(1);
        assertThat(HealthCheckRegistry.get(context).getCheck("redlock-one")).isPresent();
        assertThat(HealthCheckRegistry.get(context).getCheck("redlock-one-2")).isEmpty();
    }

    @Test
    void showsContextsWithEqualNames(RedisNodes nodes) throws Exception {
        try (DefaultCamelContext other = new DefaultCamelContext()) {
            other.getCamelContextExtension().setName("managed");
            other.addService(service(nodes, "one"));
            other.start();

            Set<ObjectName> both =
                    server.queryNames(new ObjectName("org.apache.camel:type=redlock,service=\"one\",*"), null);

            assertThat(both).hasSize(2);
            assertThat(HealthCheckRegistry.get(other).getCheck("redlock-one")).isPresent();
        }
    }

    @Test
    void theConsoleShowsAllServicesWithoutJoiningElections() throws Exception {
        awaitLeader(one.getView("orders"));
        DevConsole console = PluginHelper.getDevConsoleResolver(context).resolveDevConsole("redlock");

        assertThat((String) console.call(MediaType.TEXT))
                .contains("Cluster service one", "orders: leader", "Cluster service two", "node 127.0.0.1:", ": ok");
        assertThat((Map<?, ?>) console.call(MediaType.JSON))
                .extracting("services")
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .hasSize(2);
        assertThat(viewsOf(two).report().namespaces()).isEmpty();
        assertThat(console.supportMediaType(MediaType.JSON)).isTrue();
    }

    /** Another thread counts the gain, so the count may lag. */
    private void awaitCounted(String view) {
        await().until(() -> attribute(view, "Transitions").equals(1));
    }

    private static String view(String service, String namespace) {
        return "service=\"" + service + "\",namespace=\"" + namespace + "\"";
    }

    private Object attribute(String keys, String attribute) throws Exception {
        return server.getAttribute(name(keys), attribute);
    }

    private void invoke(String keys, String operation) throws Exception {
        server.invoke(name(keys), operation, new Object[0], new String[0]);
    }

    private Set<ObjectName> names(String keys) throws Exception {
        return server.queryNames(name(keys), null);
    }

    private static ObjectName name(String keys) throws Exception {
        return new ObjectName("org.apache.camel:context=managed,type=redlock," + keys);
    }
}
