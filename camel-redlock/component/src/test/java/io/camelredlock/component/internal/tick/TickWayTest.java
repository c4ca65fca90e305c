// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.tick;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.lock.ComponentLocks;
import io.camelredlock.component.internal.outline.RouteOutline;
import io.camelredlock.component.internal.routes.TickSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("camel-contract")
final class TickWayTest extends WithoutRedis {

    private static final String TIMER = "timer:a?delay=3600000";
    private static final String TICK = "redlock:job?operation=oncePerTick";

    @Test
    void aFilterInAHandlerOrAfterTheStepHidesNoTick() throws Exception {
        List<TickWay> ways = waysOf(outlineOf(r -> {
            r.onException(Exception.class).to("direct:filter");
            r.from(TIMER).to(TICK).to("direct:filter");
            r.from("direct:filter").filter(r.body()).log("passes");
        }));

        assertThat(ways).map(TickWay::mayFilter).containsExactly(false);
        assertThat(TickWay.warningsOf(ways, "job", 1_000)).isEmpty();
    }

    @Test
    void aCalledRouteMayFilterAndNameTheTick() throws Exception {
        List<TickWay> ways = waysOf(outlineOf(r -> {
            r.from(TIMER).enrich("direct:name").to(TICK);
            r.from("direct:name").choice().when(r.body()).setHeader(TickSource.HEADER, r.body());
        }));

        assertThat(ways).map(TickWay::mayFilter).containsExactly(true);
        assertThat(TickWay.warningsOf(ways, "job", 1_000))
                .singleElement()
                .asString()
                .contains("catchUp has no effect");
    }

    private List<TickWay> waysOf(RouteOutline outline) {
        RedlockEndpoint endpoint = context.getEndpoint(TICK, RedlockEndpoint.class);
        ComponentLocks locks = Internals.locksOf(context.getComponent("redlock", RedlockComponent.class));
        TickStep step = new TickStep(endpoint, null, 0, locks, new TickJobs(locks));
        return List.copyOf(TickWay.from(outline, Map.of(endpoint, step)));
    }
}
