// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.Findings;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.processor.OnCompletionProcessor;
import org.apache.camel.spi.ShutdownAware;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the cure of each finding about a step, on real Redis. Where the harm is certain, it shows that too. */
@Tag("slow")
@Tag("lengthy")
final class StepCuresIT extends CuredMembers {

    private static final String ONCE = "master:orders:timer:once?repeatCount=1&delay=0";
    private static final String WAITS = "?waitForTaskToComplete=Always&timeout=0";

    /** This is the cure of a queue outside the namespace, and also that of a queue under the policy. */
    @ParameterizedTest
    @ValueSource(strings = {"direct:queue", "seda:queue" + WAITS})
    void aLeaderWaitsForTheWorkThatItHasPassedOn(String queue) throws Exception {
        start(r -> {
            r.from(ONCE).split(r.constant("1,2,3"), ",").to(queue);
            r.from(queue.split("\\?", 2)[0])
                    .process(journal.workUntil(workMayEnd, "work"))
                    .process(this::store);
        });
        assertThat(Findings.of(a.context)).isEmpty();

        endAmidWork("disable");

        assertThat(journal.entries()).containsSubsequence("1", "2", "3");
    }

    /** Where Camel counts parallel completions, they have no finding, and so must need no cure. */
    @Test
    @Tag("camel-contract")
    void aLeaderWaitsForACompletion() throws Exception {
        boolean isCounted = ShutdownAware.class.isAssignableFrom(OnCompletionProcessor.class);
        start(r -> r.from(ONCE)
                .log("work")
                .onCompletion()
                .parallelProcessing(isCounted)
                .process(journal.workUntil(workMayEnd, "work"))
                .process(journal.step("done")));
        assertThat(Findings.of(a.context)).isEmpty();

        endAmidWork("disable");

        assertThat(journal.count("done")).isOne();
    }

    @Test
    @Tag("before-camel-4.24") // camel-kamelet 4.18 calls a method that Camel 4.24 lacks
    void aPauseLetsTheCallerOfAKameletFinish() throws Exception {
        a.service.setClusterActions(true);
        start(r -> {
            r.routeTemplate("book").from("kamelet:source").process(journal.step("booked"));
            r.from(ONCE).process(journal.workUntil(workMayEnd, "work")).to("kamelet:book/one", "kamelet:book/two");
        });
        assertThat(Findings.of(a.context)).isEmpty();

        endAmidWork("pause");

        assertThat(journal.entries()).containsExactly("work begins", "work ends", "booked", "booked");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopDeliversTheOpenGroup(boolean isCured) throws Exception {
        start(r -> {
            RouteDefinition caller = r.from("master:orders:timer:items?repeatCount=3&period=20")
                    .setBody(r.constant("item"))
                    .process(journal.step("sent"));
            AggregateDefinition groups = (isCured
                            ? caller
                            : r.from("direct:batch").routeId("batch"))
                    .aggregate(r.constant(1), AggregationStrategies.groupedBody())
                    .completionSize(100);
            if (isCured) {
                groups.forceCompletionOnStop();
            } else {
                caller.to("direct:batch");
            }
            groups.process(this::storeAll);
        });
        assertFinding(isCured, "batch:called-open-groups");
        await().until(() -> journal.count("sent") == 3);

        end("stop");

        assertThat(journal.count("item")).isEqualTo(isCured ? 3 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "imports"})
    void thePauseOfANamespaceLeavesAJobAlone(String label, @TempDir Path inbox) throws Exception {
        boolean isCured = label.equals("imports");
        a.service.setClusterActions(true);
        start(r -> {
            r.from(ONCE).log("orders");
            r.from("file:" + inbox + "?delete=true")
                    .routeId("job")
                    .to("redlock:" + label + "?operation=oncePerTick&period=24h&lockName=daily-${file:name}")
                    .process(journal.step("imported"));
        });
        assertFinding(isCured, "job:job-label-is-namespace");
        awaitLead(a);

        String answer = new RedlockAdmin(a.context, null, "a test").pause("orders", "maintenance", null);
        awaitEndOfLease();
        Path file = Files.createFile(inbox.resolve("shop"));

        await().until(() -> Files.notExists(file));
        assertThat(journal.has("imported")).isEqualTo(isCured);
        assertThat(answer.contains("those ticks are lost")).as(answer).isEqualTo(!isCured);
    }
}
