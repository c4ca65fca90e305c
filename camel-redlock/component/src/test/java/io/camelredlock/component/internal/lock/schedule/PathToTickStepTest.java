// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.List;
import java.util.Map;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("camel-contract")
final class PathToTickStepTest extends WithoutRedis {

    private static final String TIMER = "timer:a?delay=3600000";
    private static final String TICK = "redlock:job?operation=oncePerTick";

    @Test
    void aFilterInAHandlerOrAfterTheStepHidesNoTick() throws Exception {
        List<PathToTickStep> ways = waysOf(outlineOf(r -> {
            r.onException(Exception.class).to("direct:filter");
            r.from(TIMER).to(TICK).to("direct:filter");
            r.from("direct:filter").filter(r.body()).log("passes");
        }));

        assertThat(ways).map(PathToTickStep::mayFilter).containsExactly(false);
        assertThat(PathToTickStep.warningsOf(ways, "job", 1_000)).isEmpty();
    }

    @Test
    void aCalledRouteMayFilterAndNameTheTick() throws Exception {
        List<PathToTickStep> ways = waysOf(outlineOf(r -> {
            r.from(TIMER).enrich("direct:name").to(TICK);
            r.from("direct:name").choice().when(r.body()).setHeader(TickSource.HEADER, r.body());
        }));

        assertThat(ways).map(PathToTickStep::mayFilter).containsExactly(true);
        assertThat(PathToTickStep.warningsOf(ways, "job", 1_000))
                .singleElement()
                .asString()
                .contains("catchUp has no effect");
    }

    @ParameterizedTest
    @CsvSource({
        "failover, false",
        "itself, false",
        "pipeline, false",
        "filter, true",
        "doTry, false",
        "breaker, false",
        "step, false",
        "multicast, false"
    })
    void aJobKeepsItsScheduleInsideOtherSteps(String shape, boolean mayFilter) throws Exception {
        List<PathToTickStep> ways = waysOf(outlineOf(r -> {
            RouteDefinition route = r.from(TIMER);
            switch (shape) {
                case "failover" -> route.loadBalance().failover().to("direct:job", "log:alarm");
                case "itself" -> route.loadBalance().roundRobin().to(TICK);
                case "pipeline" ->
                    route.loadBalance().failover().pipeline().log("begins").to("direct:job");
                case "filter" -> route.loadBalance().failover().filter(r.body()).to("direct:job");
                case "doTry" ->
                    route.doTry().to("direct:job").doCatch(Exception.class).log("failed");
                case "breaker" -> route.circuitBreaker().to("direct:job");
                case "step" -> route.step("outer").threads().to("direct:job");
                default -> route.multicast().to("log:begins", "direct:job");
            }
            r.from("direct:job").to(TICK);
        }));

        assertThat(ways).map(PathToTickStep::mayFilter).containsExactly(mayFilter);
        assertThat(PathToTickStep.warningsOf(ways, "job", 1_000)).isEmpty();
    }

    private List<PathToTickStep> waysOf(RouteOutline outline) {
        RedlockEndpoint endpoint = context.getEndpoint(TICK, RedlockEndpoint.class);
        TickOptions step = new TickOptions(endpoint, "", null, 0, true);
        return List.copyOf(PathToTickStep.from(outline, Map.of(endpoint, step)));
    }
}
