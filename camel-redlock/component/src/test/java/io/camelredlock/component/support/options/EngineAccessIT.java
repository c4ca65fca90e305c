// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.beans.Introspector;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Java code gets the engine from the cluster service or the component. Default options, one Redis. */
@Tag("thorough")
final class EngineAccessIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final RedlockClusterService cluster = new RedlockClusterService();

    @BeforeEach
    void addRoute() throws Exception {
        context.disableJMX();
        context.addRoutes(TestRoutes.of(
                r -> r.from("direct:try").to("redlock:report?operation=tryAcquire&failIfNotAcquired=false")));
    }

    @AfterEach
    void stopContext() {
        context.stop();
    }

    @Test
    void serviceAndComponentShareOneEngine(RedisNodes nodes) throws Exception {
        cluster.setNodes(nodes.addresses());
        cluster.setKeyPrefix("redlock:");
        context.addService(cluster);
        context.start();

        assertExcludesRoutes();
        assertThat(component().redlock()).isSameAs(cluster.redlock());
    }

    @Test
    void aComponentWithoutAServiceHandsOutItsOwnEngine(RedisNodes nodes) throws Exception {
        component().getConfiguration().setNodes(nodes.addresses());
        component().getConfiguration().setKeyPrefix("redlock:");
        context.start();

        assertExcludesRoutes();
    }

    @Test
    void opensNoEngineBeforeTheStartOrAfterTheStop(RedisNodes nodes) throws Exception {
        cluster.setNodes(nodes.addresses());
        cluster.setKeyPrefix("redlock:");
        assertThatIllegalStateException().isThrownBy(cluster::redlock).withMessageContaining("start it");
        assertThatIllegalStateException()
                .isThrownBy(new RedlockComponent()::redlock)
                .withMessageContaining("start it");
        context.addService(cluster);
        context.start();
        RedlockComponent component = component();

        context.stop();

        assertThatIllegalStateException().isThrownBy(cluster::redlock).withMessageContaining("start it");
        assertThatIllegalStateException().isThrownBy(component::redlock).withMessageContaining("start it");
    }

    /** Camel, Spring Boot and JMX call every getter of a bean, which would open the engine. */
    @Test
    void theEngineIsNoBeanProperty() throws Exception {
        for (Class<?> bean : List.of(RedlockClusterService.class, RedlockComponent.class)) {
            assertThat(Introspector.getBeanInfo(bean).getPropertyDescriptors())
                    .isNotEmpty()
                    .noneMatch(property -> property.getPropertyType() == Redlock.class);
        }
    }

    private void assertExcludesRoutes() throws InterruptedException {
        Redlock redlock =
                context.getComponent("redlock", RedlockComponent.class).redlock();
        try (Lease lease = redlock.acquire(redlock.request("report")).orElseThrow()) {
            assertThat(lease.isValid()).isTrue();
            assertThat(routeAcquires()).isFalse();
        }
        await().until(this::routeAcquires);
    }

    private boolean routeAcquires() {
        Exchange result = context.createProducerTemplate().send("direct:try", exchange -> {});
        return result.getMessage().getHeader(RedlockConstants.ACQUIRED, Boolean.class);
    }

    private RedlockComponent component() {
        return context.getComponent("redlock", RedlockComponent.class);
    }
}
