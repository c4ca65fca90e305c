// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import java.util.stream.Stream;
import org.apache.camel.ExchangePattern;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.seda.SedaComponent;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("camel-contract")
final class UnawaitedWorkIT extends TwoMembers {

    @Test
    void onlyWorkThatNoDrainAwaitsIsFound() throws Exception {
        a.context.addComponent("memory", new SedaComponent());
        a.route(TestRoutes.of(UnawaitedWorkIT::targets))
                .route(TestRoutes.of(UnawaitedWorkIT::leaving))
                .route(TestRoutes.of(UnawaitedWorkIT::staying))
                .start();

        assertThat(routes("leaves")).isNotEmpty().allMatch(UnawaitedWork::isShownBy);
        assertThat(routes("stays")).isNotEmpty().noneMatch(UnawaitedWork::isShownBy);
    }

    private static void targets(RouteBuilder r) {
        r.from("seda:outside?pollTimeout=10").log("works");
        r.from("master:bills:seda:bills").log("works");
        r.from("master:orders:seda:inside").to("seda:inside");
        r.from("master:orders:seda:relay").to("seda:outside");
        r.from("direct:plain").log("works");
        r.from("direct:queue").to("seda:outside");
        r.from("direct:sort").resequence(r.body()).log("works");
        r.from("direct:tap").wireTap("direct:plain");
    }

    private static void leaving(RouteBuilder r) {
        from(r, "leaves-to").to("seda:outside");
        from(r, "leaves-for-another-namespace").to("seda:bills");
        from(r, "leaves-for-no-route").to("seda:unread");
        from(r, "leaves-through-direct").to("direct:queue");
        from(r, "leaves-through-queue").to("seda:relay");
        from(r, "leaves-by-called-tap").to("direct:tap");
        from(r, "leaves-by-called-resequencer").to("direct:sort");
        from(r, "leaves-by-tap").wireTap("seda:outside");
        from(r, "leaves-by-computed-name").toD("seda:${body}");
        from(r, "leaves-renamed").to("memory:outside");
        from(r, "leaves-renamed-list").recipientList(r.constant("direct:plain,memory:outside"));
        from(r, "leaves-as-dead-letter")
                .errorHandler(r.deadLetterChannel("seda:outside"))
                .log("works");
        from(r, "leaves-at-completion")
                .onCompletion()
                .parallelProcessing()
                .log("done")
                .end()
                .log("works");
    }

    private static void staying(RouteBuilder r) {
        from(r, "stays-direct").threads(1).to("direct:plain");
        from(r, "stays-in-namespace").to("seda:inside?blockWhenFull=true");
        from(r, "stays-waiting").to("seda:outside?waitForTaskToComplete=Always");
        from(r, "stays-for-reply").to(ExchangePattern.InOut, "seda:outside");
        from(r, "stays-sorted").resequence(r.body()).log("works");
        from(r, "stays-with-tap").wireTap("direct:plain");
        from(r, "stays-at-completion").onCompletion().log("done").end().log("works");
    }

    private static RouteDefinition from(RouteBuilder r, String id) {
        return r.from("master:orders:direct:" + id).routeId(id);
    }

    private Stream<Route> routes(String prefix) {
        return a.context.getRoutes().stream().filter(route -> route.getRouteId().startsWith(prefix));
    }
}
