// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.RedlockException;
import java.io.IOException;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the cures of a handler that takes a polled file, and shows what a harmless handler costs. */
@Tag("slow")
@Tag("lengthy")
final class HandlerCuresIT extends LineImport {

    @ParameterizedTest
    @CsvSource({"timer, true", "job, true", "job, false", "folder, false"})
    void aCuredRouteKeepsItsFile(String source, boolean isNarrow) throws Exception {
        start(r -> {
            if (isNarrow) {
                r.onException(NumberFormatException.class).handled(true).process(this::setAside);
            } else {
                takeAllButOurs(r);
            }
            String folder = folderWith(20);
            RouteDefinition route =
                    switch (source) {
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

    private void takeAllButOurs(RouteBuilder r) {
        r.onException(RedlockException.class, LeadershipLostException.class)
                .handled(false)
                .log("It comes again");
        r.onException(Exception.class).handled(true).process(this::setAside);
    }

    /** The catch for our exception has no finding. It is the known issue "A side route switches the checks off". */
    @ParameterizedTest
    @ValueSource(classes = {IOException.class, Exception.class, LeadershipLostException.class})
    void onlyANarrowCatchBehindAWireTapLeavesTheChecksOn(Class<? extends Exception> caught) throws Exception {
        if (caught == Exception.class) {
            a.context
                    .getPropertiesComponent()
                    .addInitialProperty("camel.redlock.acknowledged.work", "do-catch-takes-item");
        }
        startWithNotice(caught);

        playOutage(this::hasLostTerm, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThat(lostLines().isEmpty()).isEqualTo(caught == IOException.class);
    }

    /** This is the other half of that known issue. */
    @Test
    void aCalledRouteThatIsCuredLaterLeavesTheChecksOff() throws Exception {
        startWithNotice(Exception.class);
        assertThat(Findings.of(a.context)).containsExactly("work:do-catch-takes-item");
        a.route(notice(IOException.class));

        playOutage(this::hasLostTerm, this::hasEnded);

        assertThat(Findings.of(a.context)).isEmpty();
        assertThat(lostLines()).isNotEmpty();
    }

    private void startWithNotice(Class<? extends Exception> caught) throws Exception {
        a.route(notice(caught));
        start(r -> {
            takeAllButOurs(r);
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
