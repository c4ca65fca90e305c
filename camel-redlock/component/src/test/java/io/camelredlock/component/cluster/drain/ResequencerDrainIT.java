// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.drain;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.FeedEndpoint;
import io.camelredlock.component.fixture.LeavingLeader;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.ResequenceDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An orderly change of leader waits for the items in a resequencer, which their source counts as done. */
@Tag("camel-contract")
final class ResequencerDrainIT extends LeavingLeader {

    private static final int TIMEOUT_MILLIS = 1_500;

    private final FeedEndpoint feed = FeedEndpoint.addTo(a, "orders", journal).suspendable();

    @ParameterizedTest
    @CsvSource({"master, batch, resign", "policy, batch, resign", "master, stream, stop", "policy, stream, stop"})
    void theOpenBatchIsSavedBeforeTheRelease(String way, String kind, String how) throws Exception {
        workMayEnd.countDown();
        sort("3,1,2", way, kind);

        assertThat(beginToEnd(how)).succeedsWithin(PATIENCE);
        awaitEndOfLease();

        assertThat(saved()).containsExactly("saves 1", "saves 2", "saves 3");
    }

    @Tag("slow")
    @Test
    void aStepThatOutlastsTheTimeoutOfItsResequencerKeepsTheLease() throws Exception {
        sort("2,1", "master", "batch");
        end("disable");
        awaitEntry("work begins");

        await().during(Duration.ofMillis(4 * TIMEOUT_MILLIS))
                .failFast(() -> !holdsLease())
                .until(() -> true);
        workMayEnd.countDown();
        awaitEndOfLease();

        assertThat(saved()).containsExactly("saves 1", "saves 2");
    }

    /** The batch is sent because it is full. Its time-out is longer than the patience of the test. */
    @ParameterizedTest
    @ValueSource(strings = {"disable", "stopRoute"})
    void aDroppedDuplicateDelaysOnlyUntilTheTimeout(String how) throws Exception {
        sort("2,1,2", "master", steps -> steps.batch().size(3).timeout(2_000));
        await().until(() -> saved().size() == 2);

        assertThat(beginToEnd(how)).succeedsWithin(PATIENCE);
        awaitEndOfLease();
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch", "stream"})
    void anErrorCostsOnlyItsOwnItem(String kind) throws Exception {
        start(r -> ofKind(r.from("master:orders:seda:in").routeId("work").resequence(r.bodyAs(Long.class)), kind)
                .setBody(
                        item -> { // Camel itself catches the Error of a processor
                            if (item.getMessage().getBody().equals(1)) {
                                throw new NoClassDefFoundError("of a step");
                            }
                            return item.getMessage().getBody();
                        })
                .process(item -> journal.write("saves " + item.getMessage().getBody())));
        await().until(() -> a.consumes("work"));
        List.of(3, 1, 2).forEach(item -> a.context.createProducerTemplate().sendBody("seda:in", item));

        end("disable");
        awaitEndOfLease();

        assertThat(saved()).containsExactly("saves 2", "saves 3");
    }

    /** The shutdown time-out of this member is longer than the patience of the test. */
    @ParameterizedTest
    @CsvSource({"batch, stopRoute", "stream, stopRoute", "batch, stop", "pool, stopRoute"})
    void aStopDoesNotWaitForTheStepThatHasAskedForIt(String kind, String how) throws Exception {
        // Camel 4.24 itself waits: it stops a stream resequencer under the lock that the step's thread holds.
        assumeTrue(!kind.equals("stream") || !CamelRelease.isAtLeast("4.24"));
        sort("2,1", "master", steps -> {
            ProcessorDefinition<?> last = kind.equals("pool") ? steps.threads(2) : ofKind(steps, kind);
            return last.process(item -> {
                if (item.getMessage().getBody().equals("1")) {
                    end(how);
                    journal.write("stopped");
                }
            });
        });

        awaitEntry("stopped");
    }

    private static ResequenceDefinition ofKind(ResequenceDefinition steps, String kind) {
        return (kind.equals("batch") ? steps.batch() : steps.stream()).timeout(TIMEOUT_MILLIS);
    }

    private void sort(String message, String way, String kind) throws Exception {
        sort(message, way, steps -> ofKind(steps, kind).process(journal.workUntil(workMayEnd, "work")));
    }

    /** Starts the route, and returns when the parts of the message are in its resequencer. */
    private void sort(String message, String way, Function<ResequenceDefinition, ProcessorDefinition<?>> steps)
            throws Exception {
        start(r -> {
            RouteDefinition route = way.equals("master")
                    ? r.from("master:orders:feed://orders")
                    : r.from("feed://orders").routePolicy(ClusteredRoutePolicy.forNamespace("orders"));
            steps.apply(route.routeId("work").split(r.body().tokenize(",")).resequence(r.bodyAs(Long.class)))
                    .process(item -> journal.write("saves " + item.getMessage().getBody()));
        });
        awaitEntry("connects");
        feed.publish(message);
        assertThat(feed.outcomeOf(message)).isEqualTo("succeeds");
    }

    private List<String> saved() {
        return journal.entries().stream()
                .filter(entry -> entry.startsWith("saves"))
                .toList();
    }
}
