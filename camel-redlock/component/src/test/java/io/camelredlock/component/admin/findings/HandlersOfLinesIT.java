// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestRoutes;
import java.io.IOException;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file keeps all its lines through an outage, whatever handlers its route and its side routes have. */
@Tag("slow")
@Tag("lengthy")
final class HandlersOfLinesIT extends LineImport {

    @ParameterizedTest
    @CsvSource({"timer, true", "timer, false", "job, true", "job, false", "folder, false"})
    void aRouteKeepsItsFile(String source, boolean isNarrow) throws Exception {
        start(r -> {
            if (isNarrow) {
                r.onException(NumberFormatException.class).handled(true).process(this::setAside);
            } else {
                r.onException(Exception.class).handled(true).process(this::setAside);
            }
            String folder = folderWith(20);
            RouteDefinition route = switch (source) {
                case "timer" -> r.from("master:orders:timer:fetch").pollEnrich(folder);
                case "job" ->
                    r.from("timer:fetch")
                            .to("redlock:fetch?operation=oncePerTick")
                            .poll(folder, 500);
                default -> r.from("master:orders:" + folder);
            };
            addWork(route.routeId("work").process(this::watchEnd).split(r.body().tokenize("\n")));
        });

        playOutage(source.equals("job") ? this::hasLostLock : this::hasLostTerm, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThatOnlyTheBadLineIsSetAside();
    }

    @ParameterizedTest
    @ValueSource(classes = {IOException.class, Exception.class, LeadershipLostException.class})
    void aCatchBehindAWireTapCostsNoLine(Class<? extends Exception> caught) throws Exception {
        startWithNotice(caught);

        playOutage(this::hasLostTerm, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThatOnlyTheBadLineIsSetAside();
    }

    private void startWithNotice(Class<? extends Exception> caught) throws Exception {
        a.route(notice(caught));
        start(r -> {
            r.onException(Exception.class).handled(true).process(this::setAside);
            addWork(r.from("master:orders:" + folderWith(20))
                    .routeId("work")
                    .process(this::watchEnd)
                    .wireTap("direct:notice")
                    .split(r.body().tokenize("\n")));
        });
    }

    private static RouteBuilder notice(Class<? extends Exception> caught) {
        return TestRoutes.of(r -> r.from("direct:notice")
                .routeId("notice")
                .doTry()
                .log("A file has come")
                .doCatch(caught)
                .log("The notice has failed"));
    }
}
