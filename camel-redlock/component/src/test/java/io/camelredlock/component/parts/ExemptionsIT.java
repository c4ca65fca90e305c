// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.parts;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LeadershipLostException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.drain.MasterRouteShutdown;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.model.SplitDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of the rule that an item fails as a whole. */
@Tag("outages")
@Tag("slow")
@Tag("lengthy")
@Execution(ExecutionMode.CONCURRENT)
class ExemptionsIT {

    /** The ways in which a part sends a copy for which nobody waits. Each returns the split, which is still open. */
    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private enum SideCopy {
        TAP(route -> route.split(Builder.constant("1")).wireTap("direct:side")),
        QUEUE(route -> route.split(Builder.constant("1")).to("seda:side")),
        AGGREGATE(route -> route.split(Builder.constant("1"))
                .aggregate(Builder.constant(1), AggregationStrategies.groupedBody())
                .completionSize(1)
                .to("direct:side")
                .end());

        private final Function<RouteDefinition, ProcessorDefinition<?>> send;

        SideCopy(Function<RouteDefinition, ProcessorDefinition<?>> send) {
            this.send = send;
        }
    }

    private final RedisNodes redis = RedisNodes.start(1);
    private final TestMember member = TestMember.of(redis, "a");
    private final Journal journal = new Journal();
    private final CompletableFuture<?> lost = new CompletableFuture<>();

    @TempDir
    Path inbox;

    @AfterEach
    void stop() {
        lost.complete(null);
        member.close();
        redis.close();
    }

    @Test
    void handlersRunAfterTheTermAndSeeItsEnd() throws Exception {
        start("master:n:file:" + inbox, route -> {
            route.onException(LeadershipLostException.class)
                    .process(journal.step("handler"))
                    .end();
            SplitDefinition parts = route.split(Builder.constant("1,2"));
            parts.doTry().process(this::hold).doFinally().process(journal.step("finally"));
            parts.process(journal.step("stored"));
        });

        endTerm();

        assertThat(journal.entries())
                .contains("finally", "handler", "ended with LeadershipLostException")
                .doesNotContain("stored");
    }

    @Test
    void aSourceThatDoesNotRedeliverStillGetsTheRejection() throws Exception {
        start(
                "master:n:timer:once?repeatCount=1",
                route -> route.split(Builder.constant("1,2")).process(this::hold));

        endTerm();

        assertThat(journal.entries()).contains("ended with RejectedExecutionException");
    }

    @Test
    void aFullPoolDuringTheTermReachesItsHandler() throws Exception {
        start("master:n:file:" + inbox, route -> {
            route.onException(RejectedExecutionException.class).handled(true).process(journal.step("full"));
            route.split(Builder.constant("1,2")).throwException(new RejectedExecutionException("The pool is full"));
        });

        awaitEnd();

        assertThat(journal.entries()).containsExactly("full", "full", "ended well");
    }

    @Test
    void aHandlerMayEndTheLossOfALock() throws Exception {
        start("file:" + inbox, route -> {
            route.onException(LeaseLostException.class).handled(true).process(journal.step("saved"));
            route.to("redlock:a")
                    .split(Builder.constant("1,2"), AggregationStrategies.groupedBody())
                    .process(this::loseLock);
        });

        awaitEnd();

        assertThat(journal.entries()).containsExactly("saved", "ended well");
    }

    @Test
    void theLostLockOfOnePartFailsTheItem() throws Exception {
        start(
                "file:" + inbox,
                route -> route.split(Builder.constant("1"), AggregationStrategies.useOriginal(false))
                        .to("redlock:a?timeout=5s")
                        .process(this::loseLock)
                        .process(journal.step("stored")));

        awaitEnd();

        assertThat(journal.entries()).startsWith("ended with LeaseLostException");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFallbackGetsTheWorkThatNoSourceDeliversAgain(boolean isTapped) throws Exception {
        member.route(TestRoutes.of(r -> r.from("direct:work")
                .circuitBreaker()
                .to("redlock:a")
                .process(this::loseLock)
                .process(journal.step("stored"))
                .onFallback()
                .process(journal.step("saved"))));
        if (isTapped) {
            start("file:" + inbox, route -> route.split(Builder.constant("1")).wireTap("direct:work"));
        } else {
            start("timer:once?repeatCount=1", route -> route.to("direct:work"));
        }

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(journal.entries()).containsOnly("saved", "ended well"));
    }

    @Test
    void theLostLockOfAQueuedCopyLeavesTheItemDone() throws Exception {
        member.route(TestRoutes.of(r -> r.from("seda:side")
                .process(copy -> Referee.afterEnd(copy, () -> lost.complete(null)))
                .to("redlock:side")
                .process(this::loseLock)
                .process(journal.step("stored"))));
        start(
                "file:" + inbox,
                route -> route.to("redlock:a?onLost=ignore")
                        .split(Builder.constant("1"))
                        .wireTap("seda:side")
                        .process(this::hold));

        awaitEnd();

        assertThat(journal.entries()).containsExactly("held", "ended well");
    }

    /** A breaker overwrites the correlation id, by which a copy of a part differs from the part. */
    @ParameterizedTest
    @EnumSource
    void aSideCopyThatHasPassedABreakerKeepsItsFallback(SideCopy copy) throws Exception {
        addSideWork(work -> work.circuitBreaker()
                .to("redlock:side")
                .process(this::loseLock)
                .process(journal.step("stored"))
                .onFallback()
                .process(journal.step("saved")));

        start("file:" + inbox, route -> copy.send.apply(route.to("redlock:a?onLost=ignore")));

        await().atMost(PATIENCE).until(lost::isDone);
        awaitEnd();
        assertThat(journal.entries()).containsOnly("saved", "ended well");
    }

    @ParameterizedTest
    @EnumSource
    void aSideCopyThatHasPassedABreakerLeavesTheItemDone(SideCopy copy) throws Exception {
        addSideWork(work -> work.to("redlock:side").process(this::loseLock).process(journal.step("stored")));

        start(
                "file:" + inbox,
                route -> copy.send.apply(route.to("redlock:a?onLost=ignore")).process(this::hold));

        awaitEnd();
        assertThat(journal.entries()).containsExactly("held", "ended well");
    }

    @Test
    void aPartThatHasPassedNestedBreakersStillFailsTheItem() throws Exception {
        member.route(TestRoutes.of(r -> {
            r.from("direct:outer").circuitBreaker().to("direct:inner");
            r.from("direct:inner").circuitBreaker().process(journal.step("asked"));
        }));
        start(
                "file:" + inbox,
                route -> route.split(Builder.constant("1"), AggregationStrategies.useOriginal(false))
                        .to("direct:outer")
                        .to("redlock:a")
                        .process(this::loseLock)
                        .process(journal.step("stored")));

        awaitEnd();

        assertThat(journal.entries()).startsWith("asked", "ended with LeaseLostException");
    }

    @Test
    void aFallbackGetsTheWorkThatExceedsMaxHold() throws Exception {
        start(
                "file:" + inbox,
                route -> route.circuitBreaker()
                        .to("redlock:a?maxHold=10s")
                        .process(ExemptionsIT::awaitLoss)
                        .process(journal.step("stored"))
                        .onFallback()
                        .process(journal.step("saved")));

        awaitEnd();

        assertThat(journal.entries()).containsExactly("saved", "ended well");
    }

    private void start(String uri, Consumer<RouteDefinition> steps) throws Exception {
        Files.createFile(inbox.resolve("item"));
        member.addService()
                .route(TestRoutes.of(r -> steps.accept(r.from(uri).routeId("in").process(this::follow))))
                .start();
    }

    /** Completes {@code lost} when the side work has ended. */
    private void addSideWork(Consumer<RouteDefinition> steps) throws Exception {
        member.route(TestRoutes.of(r -> {
            r.from("seda:side").to("direct:side");
            r.from("direct:ask").circuitBreaker().log("Asking a partner");
            steps.accept(r.from("direct:side")
                    .process(copy -> Referee.afterEnd(copy, () -> lost.complete(null)))
                    .to("direct:ask"));
        }));
    }

    private void follow(Exchange item) {
        Referee.afterEnd(
                item,
                () -> journal.write(
                        item.isFailed()
                                ? "ended with " + item.getException().getClass().getSimpleName()
                                : "ended well"));
    }

    private void hold(Exchange part) {
        journal.write("held");
        lost.join();
    }

    private void loseLock(Exchange part) {
        redis.get(0).flush();
        awaitLoss(part);
    }

    private static void awaitLoss(Exchange part) {
        Lease lease = part.getProperty(RedlockConstants.LEASE, Lease.class);
        await().atMost(PATIENCE).until(() -> !lease.isValid());
    }

    private void endTerm() {
        await().atMost(PATIENCE).until(() -> journal.has("held"));
        redis.get(0).flush();
        await().atMost(PATIENCE).until(() -> MasterRouteShutdown.delegateOf(member.context.getRoute("in")) == null);
        lost.complete(null);
        awaitEnd();
    }

    private void awaitEnd() {
        await().atMost(PATIENCE).until(() -> journal.entries().stream().anyMatch(entry -> entry.startsWith("ended")));
    }
}
