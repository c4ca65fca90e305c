// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.admin.findings.RouteFindings;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The findings about the names of jobs. Each route that a test does not expect is a control.
 */
@Tag("camel-contract")
final class JobFindingsTest extends RoutesAtRest {

    private static final String TICK = "?operation=oncePerTick";

    @Test
    void twoSchedulersHaveStepsOfOneName() throws Exception {
        addOtherComponent();
        acknowledgeSharedName("calls", "copy", "label-1", "label-2", "original");

        assertThat(findingsOf(r -> {
                    r.from("quartz:sales?cron=0+0+3+*+*+?").routeId("original").to("redlock:report" + TICK);
                    r.from("timer:stock")
                            .routeId("copy")
                            .to("redlock:report" + TICK + "&period=1h")
                            .process(tick -> {});
                    r.from("scheduler:a").routeId("calls").to("direct:report");
                    r.from("direct:report").to("redlock:report" + TICK);
                    r.from("timer:b").routeId("label-1").to("redlock:one" + TICK + "&lockName=export");
                    r.from("timer:c").routeId("label-2").to("redlock:two" + TICK + "&lockName=export");

                    r.from("direct:once").to("redlock:once" + TICK);
                    for (String id : List.of("d", "e")) {
                        r.from("timer:once-" + id).to("direct:once");
                        r.from("timer:computed-" + id).to("redlock:tenants" + TICK + "&lockName=${header.tenant}");
                        r.from("timer:processor-" + id)
                                .process(tick -> tick.getMessage().setHeader(RedlockConstants.OVERRIDE_RESOURCE, id))
                                .to("redlock:report" + TICK);
                        r.from("timer:lock-" + id).to("redlock:report");
                        r.from("timer:header-" + id)
                                .setHeader(RedlockConstants.OVERRIDE_RESOURCE, r.constant(id))
                                .to("redlock:report" + TICK);
                    }
                    r.from("timer:f").to("other:report" + TICK);
                    r.from("timer:g").to("redlock:by-hand" + TICK);
                    r.from("direct:by-hand").to("redlock:by-hand" + TICK);
                }))
                .isEmpty();
        assertThat(acknowledged())
                .isEqualTo(each("shared-job-name", "calls", "copy", "label-1", "label-2", "original"));
    }

    @Test
    void aSharedNameComesAndGoesWithItsRoute() throws Exception {
        acknowledgeSharedName("later");
        assertThat(findingsOf(r -> r.from("timer:a").routeId("first").to("redlock:report" + TICK)))
                .isEmpty();

        member.route(TestRoutes.of(r -> r.from("timer:b").routeId("later").to("redlock:report" + TICK)));
        assertThat(Findings.of(member.context)).isEqualTo(each("shared-job-name", "first"));

        member.context.removeRoute("later");
        assertThat(Findings.of(member.context)).isEmpty();
    }

    private List<String> acknowledged() {
        return RouteFindings.of(member.context).list(true).orElseThrow().stream()
                .map(found -> found.routeId() + ":" + found.id())
                .toList();
    }

    private void addOtherComponent() {
        RedlockComponent other = new RedlockComponent();
        RedlockClusterService elsewhere = new RedlockClusterService();
        elsewhere.setNodes(DeadNodes.dead(2));
        elsewhere.setKeyPrefix("redlock:");
        elsewhere.setCamelContext(member.context);
        other.setClusterService(elsewhere);
        member.context.addComponent("other", other);
    }

    private void acknowledgeSharedName(String... routes) {
        for (String id : routes) {
            member.context
                    .getPropertiesComponent()
                    .addInitialProperty("camel.redlock.acknowledged." + id, "shared-job-name");
        }
    }

    private static List<String> each(String finding, String... routes) {
        return Stream.of(routes).map(id -> id + ":" + finding).toList();
    }
}
