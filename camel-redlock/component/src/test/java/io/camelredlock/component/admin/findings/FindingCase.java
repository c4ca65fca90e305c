// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A route that gets a finding, and the same route after the cure of that finding.
 *
 * @param advice the words of the cure that the cured route follows
 * @param needsFurtherComponent whether this module lacks the component of the route
 */
public record FindingCase(String id, String advice, boolean needsFurtherComponent, Routes routes) {

    private static final AtomicInteger MEMBERS = new AtomicInteger();

    /** Builds either form of the route. */
    public interface Routes {
        void addTo(RouteBuilder routes, boolean isCured) throws Exception;
    }

    /** The equipment binds what the URI of a further component refers to. */
    public void assertThatTheCureEndsIt(Path folder, Consumer<CamelContext> equipment) throws Exception {
        assertThat(findings(false, folder, equipment))
                .filteredOn(found -> found.id().equals(id))
                .isNotEmpty()
                .allSatisfy(found -> assertThat(found.cure()).contains(advice));
        assertThat(findings(true, folder, equipment))
                .map(RouteFinding::id)
                .isEqualTo(advice.contains("acknowledge it") ? List.of(id) : List.of());
    }

    private List<RouteFinding> findings(boolean isCured, Path folder, Consumer<CamelContext> equipment)
            throws Exception {
        // Quartz shares a scheduler among the contexts of one name.
        try (TestMember member = TestMember.of(DeadNodes.dead(1), "case-" + MEMBERS.incrementAndGet())) {
            CamelContext camel = member.context;
            camel.setAutoStartup(false);
            camel.getGlobalEndpointConfiguration().setLazyStartProducer(true);
            camel.getPropertiesComponent().addInitialProperty("folder", folder.toString());
            camel.getPropertiesComponent().addInitialProperty("server", DeadNodes.dead(2));
            camel.getRegistry().bind("jms", new JmsBroker().component());
            camel.getRegistry().bind("database", new DriverManagerDataSource());
            camel.getRegistry().bind("once", new RedlockIdempotentRepository("inbox"));
            camel.getRegistry().bind("memory", new MemoryIdempotentRepository());
            member.service.setClusterActions(true);
            equipment.accept(camel);
            member.addService().route(TestRoutes.of(builder -> routes.addTo(builder, isCured)));
            camel.start();
            return new RedlockAdmin(camel, null, "a test").findings();
        }
    }

    @Override
    public String toString() {
        return id + ": " + advice;
    }
}
