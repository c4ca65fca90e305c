// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.console.DevConsole;
import org.apache.camel.console.DevConsole.MediaType;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheck.State;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Health check, MBean and console of a component with its own engine. */
@Tag("thorough")
final class ComponentEngineIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final DefaultCamelContext context = new DefaultCamelContext();

    @BeforeEach
    void startContext(RedisNodes nodes) throws Exception {
        context.getCamelContextExtension().setName("owner");
        component().getConfiguration().setNodes(nodes.addresses());
        component().getConfiguration().setKeyPrefix("redlock:");
        component().getConfiguration().setTtl(LockContext.TTL.toMillis());
        context.addRoutes(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:keep").to("redlock:orders?scope=manual");
            }
        });
        context.start();
        LockContext.awaitAllNodes(engineOf(component()).redlock());
    }

    @AfterEach
    void stopContext() {
        context.stop();
    }

    private RedlockComponent component() {
        return context.getComponent("redlock", RedlockComponent.class);
    }

    private HealthCheck check() {
        return HealthCheckRegistry.get(context).getCheck("redlock-component").orElseThrow();
    }

    private MBeanServer server() {
        return context.getManagementStrategy().getManagementAgent().getMBeanServer();
    }

    private Set<ObjectName> beans() throws Exception {
        return server().queryNames(new ObjectName("*:context=owner,type=redlock,component=*"), null);
    }

    private Object attribute(String name) throws Exception {
        return server().getAttribute(beans().iterator().next(), name);
    }

    @Test
    void reportsNodesAndLocks() throws Exception {
        assertThat(context.createProducerTemplate()
                        .request("direct:keep", exchange -> {})
                        .getException())
                .isNull();

        assertThat(check().call().getState()).isEqualTo(State.UP);
        assertThat(check().isLiveness()).isFalse();
        assertThat(check().call().getDetails()).containsEntry("quorum", true).containsEntry("held", 1);
        assertThat(attribute("Held")).isEqualTo(1);
        assertThat(attribute("Quorum")).isEqualTo(true);
        assertThat(attribute("MemberId")).isEqualTo(engineOf(component()).memberId());
        assertThat(attribute("Nodes")).isEqualTo(engineOf(component()).redlock().nodeConditions());
    }

    @Test
    void opensNoEngineWhileStopped() {
        component().stop();

        assertThatThrownBy(() -> engineOf(component())).isInstanceOf(RejectedExecutionException.class);

        component().start();
        assertThat(engineOf(component()).redlock().nodes()).hasSize(3);
    }

    @Test
    void theConsoleShowsItsNodesAndLocks() {
        context.createProducerTemplate().request("direct:keep", exchange -> {});
        await() // a new holder briefly still counts as waiting
                .until(() -> engineOf(component()).redlock().waiters() == 0);
        DevConsole console = PluginHelper.getDevConsoleResolver(context).resolveDevConsole("redlock");

        assertThat((String) console.call(MediaType.TEXT))
                .contains(
                        "Component redlock, member ",
                        ", quorum, locks held 1, waited for 0",
                        "node 127.0.0.1:",
                        ": ok");
        assertThat((Map<?, ?>) console.call(MediaType.JSON))
                .extracting("components")
                .extracting("redlock")
                .asInstanceOf(InstanceOfAssertFactories.map(String.class, Object.class))
                .containsEntry("held", 1)
                .containsEntry("waiting", 0)
                .containsEntry("quorum", true);
    }

    @Test
    void isDownWithoutQuorumUnlessDetailsOnly(RedisNodes nodes) {
        component().getConfiguration().setHealthCheckMode("readiness");
        nodes.all().subList(0, 2).forEach(RedisNode::kill);

        await().atMost(LockContext.TTL.plus(PATIENCE))
                .until(() -> check().call().getState() == State.DOWN);
        assertThat(check().call().getMessage().orElseThrow()).contains("no quorum", "not connected");

        component().getConfiguration().setHealthCheckMode("detailsOnly");
        assertThat(check().call().getState()).isEqualTo(State.UP);
    }

    @Test
    void unregistersWithTheComponent() throws Exception {
        assertThat(beans()).hasSize(1);
        component().stop();

        assertThat(HealthCheckRegistry.get(context).getCheck("redlock-component"))
                .isEmpty();
        assertThat(beans()).isEmpty();
    }
}
