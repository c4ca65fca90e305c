// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.List;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("camel-contract")
final class PlainAdoptWarningTest extends WithoutRedis {

    private static final String ADOPT = "redlock:a?operation=adopt";

    private List<String> warned() {
        return context.getRoutes().stream()
                .map(Route::getRouteId)
                .flatMap(id -> StartWarnings.of(outlineOf(id)).stream()
                        .filter(text -> text.cure().contains("operation=adoptOrAcquire"))
                        .map(text -> id))
                .toList();
    }

    private static RouteDefinition queue(RouteBuilder r, String id) {
        return r.from("seda:" + id).routeId(id);
    }

    @Test
    void eachRouteThatCanLoseAMessageGetsOneWarning() throws Exception {
        outlineOf(r -> {
            queue(r, "twice").to(ADOPT).to("redlock:b?operation=adopt");
            queue(r, "computed").toD("redlock:${body}?operation=adopt");
            queue(r, "caller").to("direct:adopt");
            r.from("direct:adopt").to(ADOPT);
            queue(r, "deadLetters")
                    .errorHandler(r.deadLetterChannel("log:dead"))
                    .to(ADOPT);
            queue(r, "swallows")
                    .onException(Exception.class)
                    .handled(true)
                    .log("lost")
                    .end()
                    .to(ADOPT);
            queue(r, "outside")
                    .to(ADOPT)
                    .doTry()
                    .log("work")
                    .doCatch(HandoverRefusedException.class)
                    .log("never");
        });

        assertThat(warned())
                .containsExactlyInAnyOrder("twice", "computed", "caller", "deadLetters", "swallows", "outside");
    }

    @Test
    void correctRoutesGetNone() throws Exception {
        outlineOf(r -> {
            r.from("direct:request").to(ADOPT);
            queue(r, "acquires").to("redlock:a?operation=adoptOrAcquire");
            queue(r, "asks").to(ADOPT + "&failIfNotAcquired=false");
            queue(r, "catches")
                    .doTry()
                    .to("direct:request")
                    .doCatch(HandoverRefusedException.class)
                    .log("late");
            queue(r, "fallsBack").doTry().to(ADOPT).doCatch(Exception.class).to("redlock:a");
            queue(r, "caller").to("direct:handles");
            r.from("direct:handles")
                    .onException(HandoverRefusedException.class)
                    .handled(true)
                    .end()
                    .to(ADOPT);
        });
        outlineOf(r -> {
            r.onException(HandoverRefusedException.class).handled(true).log("late");
            queue(r, "global").to(ADOPT);
        });

        assertThat(warned()).isEmpty();
    }

    @Test
    void theOtherWarningsSeeAdoptOrAcquireAsAnAcquire() throws Exception {
        RouteOutline outline = outlineOf(r -> queue(r, "in")
                .to("redlock:a?operation=adoptOrAcquire")
                .to("redlock:b?operation=adoptOrAcquire&timeout=1s"));

        assertThat(locksOf(outline))
                .extracting(step -> step.locks.get(0).holdsBack())
                .containsExactly(true, false);
        assertThat(outline.takesLeases()).isTrue();
    }
}
