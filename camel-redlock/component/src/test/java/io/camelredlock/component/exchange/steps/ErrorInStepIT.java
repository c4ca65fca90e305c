// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.steps;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.CamelRelease;
import io.camelredlock.component.fixture.OneLockContext;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.AggregationStrategy;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("camel-contract")
class ErrorInStepIT extends OneLockContext {

    private static final Processor OVERFLOW = exchange -> {
        throw new StackOverflowError("too deep");
    };

    private static final AggregationStrategy OVERFLOWING = (result, part) -> {
        throw new StackOverflowError("too deep");
    };

    static Stream<Arguments> aggregations() {
        return Stream.of(
                row(
                        "split",
                        r -> r.from("direct:in")
                                .to("redlock:a")
                                .split(r.constant("1,2"), OVERFLOWING)
                                .log("part")
                                .end()
                                .to("direct:next")),
                row(
                        "parallel multicast",
                        r -> r.from("direct:in")
                                .to("redlock:a")
                                .multicast(OVERFLOWING)
                                .parallelProcessing()
                                .to("mock:a", "mock:b")
                                .end()
                                .to("direct:next")),
                row(
                        "parts that lock",
                        r -> r.from("direct:in")
                                .split(r.constant("1,2"), OVERFLOWING)
                                .shareUnitOfWork()
                                .to("redlock:a")
                                .end()
                                .to("direct:next")),
                row(
                        "shared split",
                        r -> r.from("direct:in")
                                .to("redlock:a")
                                .split(r.constant("1,2"), OVERFLOWING)
                                .shareUnitOfWork()
                                .threads(1)
                                .log("part")));
    }

    static Stream<Arguments> aggregationsOfReplies() {
        return Stream.of(
                row(
                        "recipientList",
                        r -> r.from("direct:in")
                                .to("redlock:a")
                                .recipientList(r.constant("mock:a"))
                                .aggregationStrategy(OVERFLOWING)
                                .end()
                                .to("direct:next")),
                row("enrich", r -> {
                    r.from("direct:in")
                            .to("redlock:a")
                            .enrich("direct:resource", OVERFLOWING)
                            .to("direct:next");
                    r.from("direct:resource").threads(1).log("resource");
                }));
    }

    static Stream<Arguments> routes() {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("a");
        return Stream.of(
                row(
                        "after the step",
                        r -> r.from("direct:in")
                                .to("redlock:a")
                                .process(OVERFLOW)
                                .to("direct:next")),
                row(
                        "after a synchronous step",
                        r -> r.from("direct:in")
                                .to("redlock:a?synchronous=true")
                                .process(OVERFLOW)
                                .to("direct:next")),
                row(
                        "in a block",
                        r -> r.from("direct:in")
                                .policy(policy)
                                .process(OVERFLOW)
                                .to("direct:next")),
                row(
                        "after the release",
                        r -> r.from("direct:in")
                                .to("redlock:a")
                                .to("redlock:a?operation=release")
                                .process(OVERFLOW)
                                .to("direct:next")),
                row("in an error handler", r -> {
                    r.onException(IllegalStateException.class).process(OVERFLOW);
                    r.from("direct:in")
                            .to("redlock:a")
                            .throwException(new IllegalStateException())
                            .to("direct:next");
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"routes", "aggregations", "aggregationsOfReplies"})
    void anErrorFailsTheExchangeAndFreesTheLock(String where, Consumer<RouteBuilder> route) throws Exception {
        startRoutes(route.andThen(r -> r.from("direct:next").process(locks.journal.step("next"))));

        Exchange failed = locks.sendAsync("direct:in").get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

        assertThat(failed.getException()).as(where).hasRootCauseInstanceOf(StackOverflowError.class);
        assertThat(locks.journal.entries()).isEmpty();
        locks.awaitFree("a");
    }

    @Test
    void useOriginalStillKeepsTheMessageOfARecipientList() throws Exception {
        startRoutes(r -> {
            r.from("direct:in")
                    .setBody(r.constant("original"))
                    .recipientList(r.constant("direct:part"))
                    .aggregationStrategy(AggregationStrategies.useOriginal(true));
            r.from("direct:part").setBody(r.constant("changed")).throwException(new IllegalStateException("failed"));
        });

        Exchange failed = locks.send("direct:in");

        assertThat(failed.getException()).hasMessage("failed");
        assertThat(failed.getMessage().getBody()).isEqualTo("original");
    }

    @Test
    void aRouteWithoutLocksIsLeftToCamel() throws Exception {
        startRoutes(r -> r.from("direct:in").process(OVERFLOW));
        locks.context.getShutdownStrategy().setTimeout(1); // before 4.24, Camel never ends this exchange

        if (CamelRelease.HANDLES_ERRORS) {
            assertThat(locks.send("direct:in").getException()).hasRootCauseInstanceOf(StackOverflowError.class);
        } else {
            assertThatThrownBy(() -> locks.send("direct:in")).isInstanceOf(StackOverflowError.class);
        }
    }
}
