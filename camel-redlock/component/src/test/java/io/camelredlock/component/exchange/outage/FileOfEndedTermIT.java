// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.camel.CamelVersionCheck;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a file whose step outlasts its leader's term, and how soon that member leads again. */
@Tag("slow")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
final class FileOfEndedTermIT {

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a").withShortTtl();
    private final Journal journal = new Journal();
    private final CompletableFuture<?> stepMayEnd = new CompletableFuture<>();

    @TempDir
    Path inbox;

    @AfterEach
    void stop() {
        stepMayEnd.complete(null);
        member.close();
        nodes.close();
    }

    @Test
    void aFileIsDoneIfItsLastStepHasSucceeded() throws Exception {
        outlastTerm(route -> route.process(this::pay));

        assertDoneAfter("paid 1");
    }

    /** Later releases of Camel also stop the error handler of the part, so that the file comes again. */
    @Test
    void soIsOneWhoseLastPartHasSucceeded() throws Exception {
        assumeTrue(CamelVersionCheck.isBefore(member.context.getVersion(), "4.23"));
        outlastTerm(route -> route.split(Builder.bodyAs(String.class)).process(this::pay));

        assertDoneAfter("paid 1");
    }

    @Test
    void aFileWithAFurtherStepComesAgain() throws Exception {
        outlastTerm(route -> route.process(this::pay).process(journal.step("booked")));

        assertDoneAfter("paid 1", "paid 1", "booked");
    }

    @Test
    void aFileWithAFurtherRoundComesAgain() throws Exception {
        outlastTerm(route -> route.loop(2).process(this::pay));

        assertDoneAfter("paid 1", "paid 1", "paid 1");
    }

    @Test
    void aNewFileOfTheSameNameIsNotMovedInItsPlace() throws Exception {
        outlastTerm(route -> route.process(this::pay));
        Files.writeString(inbox.resolve("invoice"), "200");

        assertDoneAfter("paid 1", "paid 200");
    }

    /** The takeover wait would last 20 s. */
    @Tag("lengthy")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatWasBusyLeadsAgainSoonAfterRedisHasReturned(boolean restarts) throws Exception {
        member.service.setTtl(10_000L);
        outlastTerm(route -> route.process(this::pay).process(journal.step("booked")));
        stepMayEnd.complete(null);
        await().pollDelay(Duration.ofSeconds(10)).until(() -> true);

        if (restarts) {
            nodes.get(0).kill();
            nodes.get(0).restartEmpty();
        } else {
            nodes.get(0).thaw();
        }

        await().atMost(Duration.ofSeconds(10)).until(() -> journal.has("booked"));
    }

    /** Ignores an interrupt, as a call through a socket does. */
    private void pay(Exchange invoice) {
        String amount = invoice.getMessage().getBody(String.class);
        journal.write("paid " + amount);
        stepMayEnd.join();
    }

    /** Returns when Redis hangs, and {@code master:} has stopped the steps of the route amid the first payment. */
    private void outlastTerm(Consumer<RouteDefinition> steps) throws Exception {
        Files.writeString(inbox.resolve("invoice"), "1");
        String folder = "master:inbox:file:" + inbox + "?move=done&initialDelay=0&delay=100";
        member.addService()
                .route(TestRoutes.of(r -> steps.accept(r.from(folder).routeId("pay"))))
                .start();
        await().until(() -> journal.has("paid 1"));
        nodes.get(0).freeze();
        await().until(() -> RouteStopState.rejectsSteps(member.context.getRoute("pay")));
    }

    private void assertDoneAfter(String... steps) {
        stepMayEnd.complete(null);
        nodes.get(0).thaw();
        await().until(() -> Files.exists(inbox.resolve("done/invoice")));
        assertThat(journal.entries()).containsExactly(steps);
    }
}
