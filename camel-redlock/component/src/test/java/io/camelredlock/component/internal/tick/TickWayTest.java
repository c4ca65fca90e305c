// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.tick;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.routes.TickSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("camel-contract")
final class TickWayTest extends WithoutRedis {

    private static final String TIMER = "timer:a?delay=3600000";
    private static final String TICK = "redlock:job?operation=oncePerTick";

    @Test
    void aFilterInAHandlerOrAfterTheStepHidesNoTick() throws Exception {
        List<TickWay> ways = List.copyOf(TickWay.from(outlineOf(r -> {
            r.onException(Exception.class).to("direct:filter");
            r.from(TIMER).to(TICK).to("direct:filter");
            r.from("direct:filter").filter(r.body()).log("passes");
        })));

        assertThat(ways).map(TickWay::mayFilter).containsExactly(false);
        assertThat(TickWay.warningsOf(ways, "job", 1_000)).isEmpty();
    }

    @Test
    void aCalledRouteMayFilterAndNameTheTick() throws Exception {
        List<TickWay> ways = List.copyOf(TickWay.from(outlineOf(r -> {
            r.from(TIMER).enrich("direct:name").to(TICK);
            r.from("direct:name").choice().when(r.body()).setHeader(TickSource.HEADER, r.body());
        })));

        assertThat(ways).map(TickWay::mayFilter).containsExactly(true);
        assertThat(TickWay.warningsOf(ways, "job", 1_000))
                .singleElement()
                .asString()
                .contains("catchUp has no effect");
    }
}
