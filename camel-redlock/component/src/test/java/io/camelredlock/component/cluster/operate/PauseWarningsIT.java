// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers and the log say where a pause stops less, or costs more, than an operator expects. */
@Tag("slow")
@Isolated
final class PauseWarningsIT extends OperatedMembers {

    private static final String TICK = "?operation=oncePerTick";
    private static final String LOST = "runAgain cannot repeat";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void bothAnswersNameTheRoutesWithUnseenWork() throws Exception {
        TestMember a = up(member("a").route(TestRoutes.of(PauseWarningsIT::routesThatPassWorkOn)));
        soon().until(() -> admin(a).overview().toString().contains("name=plain-job"));

        for (String name : List.of("batch", "tap", "tap-job", "queue-job", "led-job", "called-job")) {
            String routes = "The routes [\"" + name + "-route\"]";
            assertThat(admin(a).pauseStatus(name).toString()).contains(routes).doesNotContainIgnoringCase("paused");
            assertThat(admin(a).pause(name, "maintenance", null)).contains(routes);
            awaitPaused(a, name);
            assertThat(admin(a).pauseStatus(name).get("warning")).asString().contains(routes);
        }
        for (String name : List.of("plain", "drained", "plain-job")) {
            assertThat(admin(a).pause(name, "maintenance", null)).endsWith("until its state is paused.");
            assertThat(admin(a).pauseStatus(name)).doesNotContainKey("warning");
        }
    }

    private static void routesThatPassWorkOn(RouteBuilder r) {
        r.from("direct:end").stop();
        r.from("seda:queue?pollTimeout=50").stop();
        r.from("direct:tap").wireTap("direct:end");
        r.from("direct:batch")
                .aggregate(r.constant(1), AggregationStrategies.useLatest())
                .completionSize(9)
                .stop();
        r.from("direct:tick").to("redlock:called-job" + TICK);

        r.from("master:batch:timer:a?delay=1h").routeId("batch-route").to("direct:batch");
        r.from("master:tap:timer:b?delay=1h").routeId("tap-route").to("direct:tap");
        r.from("master:plain:timer:c?delay=1h").to("direct:end");
        r.from("master:drained:timer:d?delay=1h")
                .routeId("led-job-route")
                .to("redlock:led-job" + TICK)
                .wireTap("direct:end");
        r.from("timer:e?delay=1h")
                .routeId("tap-job-route")
                .to("redlock:tap-job" + TICK)
                .wireTap("direct:end");
        r.from("timer:f?delay=1h")
                .routeId("queue-job-route")
                .to("redlock:queue-job" + TICK)
                .to("seda:queue");
        r.from("timer:g?delay=1h").routeId("called-job-route").to("direct:tick").to("direct:batch");
        r.from("timer:h?delay=1h").to("redlock:plain-job" + TICK).to("direct:end");
    }

    @Test
    void bothAnswersAndTheLogSayThatTheMemberLacksAFormerName() throws Exception {
        String absent = "has no namespace or job with the name \"orders\"";
        TestMember old = up(importer("old"));
        admin(old).pause("orders", "maintenance", null);
        admin(old).resume("orders");
        old.close();
        TestMember renamed = up(member("new").route(TestRoutes.master("erp", "work", journal.step("erp"))));

        assertThat(admin(renamed).pause("orders", "maintenance", null)).contains(absent, "\"erp\"");

        awaitPaused(renamed, "orders");
        assertThat(admin(renamed).pauseStatus("orders").get("warning"))
                .asString()
                .contains(absent);
        assertOnlyTheStateSaysPaused(renamed, "orders");
        assertThat(warnings(absent)).hasSize(1);
        assertThat(admin(renamed).resume("orders")).contains("is resumed");
    }

    @ParameterizedTest
    @CsvSource({"'', 3, 0", "&lockName=report-${body}, 1, 1"})
    void theNameInTheUriPausesTheTicksOfAllTenants(String option, int nodeCount, int warnings) throws Exception {
        useNodes(nodeCount);
        TestMember a = up(member("a")
                .route(TestRoutes.of(r -> r.from("timer:report?period=200&delay=0")
                        .process(journal.step("fired"))
                        .split(r.constant("north,south"))
                        .setHeader(
                                option.isEmpty() ? RedlockConstants.OVERRIDE_RESOURCE : "tenant",
                                r.simple("report-${body}"))
                        .to("redlock:report" + TICK + "&period=200ms" + option)
                        .process(journal.step("run")))));
        awaitEntry("run");
        assertThatIllegalArgumentException().isThrownBy(() -> admin(a).pause("report-north", "maintenance", null));

        assertThat(admin(a).pause("report", "maintenance", null))
                .endsWith(option.isEmpty() ? "until its state is paused." : "does not wait for a tick that has begun.");
        awaitPaused(a, "report");
        assertOnlyTheStateSaysPaused(a, "report");
        soon().until(() -> a.context.getInflightRepository().size() == 0); // The status does not see their runs.
        journal.clear();
        soon().until(() -> journal.count("fired") > 3);

        assertThat(journal.entries()).containsOnly("fired");
        assertThat(warnings(LOST)).hasSize(warnings);
        admin(a).resume("report");
        awaitEntry("run");
    }

    /** This is why such a tick gets no warning. */
    @Test
    void runAgainRepeatsTheSkippedTickOfAHeadersName() throws Exception {
        TestMember a = up(member("a")
                .route(TestRoutes.of(r -> r.from("timer:report?period=1000d&delay=0")
                        .process(journal.workUntil(workMayEnd, "firing"))
                        .setHeader(RedlockConstants.OVERRIDE_RESOURCE, r.constant("report-north"))
                        .to("redlock:report" + TICK)
                        .process(journal.step("run")))));
        awaitEntry("firing begins");
        soon().until(() -> admin(a).overview().toString().contains("name=report"));
        admin(a).pause("report", "maintenance", null);
        workMayEnd.countDown();
        soon().until(() -> a.context.getInflightRepository().size() == 0);
        assertThat(journal.has("run")).isFalse();

        admin(a).resume("report");
        admin(a).runAgain("report");

        awaitEntry("run");
        assertThat(warnings(LOST)).isEmpty();
    }

    @Test
    void warnsOfTheFirstFileThatAPausedJobConsumes(@TempDir Path inbox) throws Exception {
        useNodes(1);
        TestMember a = up(member("a")
                .route(TestRoutes.of(r -> r.from("file:" + inbox + "?delete=true&initialDelay=0&delay=50")
                        .setHeader("scheduledFireTime", r.header(Exchange.FILE_LAST_MODIFIED))
                        .to("redlock:prices" + TICK)
                        .process(journal.step("import")))));
        soon().until(() -> admin(a).overview().toString().contains("name=prices"));
        admin(a).pause("prices", "maintenance", null);

        for (String day : List.of("monday", "tuesday")) {
            Path file = Files.createFile(inbox.resolve(day));
            soon().until(() -> Files.notExists(file));
        }

        assertThat(journal.entries()).isEmpty();
        assertThat(warnings(LOST)).singleElement().asString().contains("prices");
    }

    /** Scripts wait with {@code grep -q paused}. */
    private static void assertOnlyTheStateSaysPaused(TestMember asked, String name) {
        assertThat(admin(asked).pauseStatus(name).toString().replace("state=paused", ""))
                .doesNotContainIgnoringCase("paused");
    }

    private List<String> warnings(String words) {
        return log.text()
                .lines()
                .filter(line -> line.contains("WARN") && line.contains(words))
                .toList();
    }
}
