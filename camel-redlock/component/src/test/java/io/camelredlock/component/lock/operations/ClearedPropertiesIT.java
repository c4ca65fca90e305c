// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Steps that remove or replace the properties of an exchange, or leave Camel's marks behind, do not hide a lost lock.
 */
@Tag("camel-contract")
class ClearedPropertiesIT extends OneLockContext {

    private final String name = "lock-" + UUID.randomUUID();
    private final AtomicReference<Lease> lease = new AtomicReference<>();

    static Stream<Arguments> steps() {
        return Stream.of(
                row(
                        "a fallback",
                        r -> r.from("direct:steps")
                                .circuitBreaker()
                                .throwException(new IOException("a fault"))
                                .onFallback()
                                .log("fallback")
                                .end()
                                .to("direct:lose")),
                row(
                        "removeProperties",
                        r -> r.from("direct:steps")
                                .removeProperties("*")
                                .removeHeaders("*")
                                .to("direct:lose")),
                row(
                        "a pattern",
                        r -> r.from("direct:steps").removeProperties("Camel*").to("direct:lose")),
                row(
                        "a bean",
                        r -> r.from("direct:steps")
                                .process(exchange -> exchange.getProperties().clear())
                                .to("direct:lose")),
                row(
                        "a part",
                        r -> r.from("direct:steps")
                                .multicast()
                                .onPrepare(part -> part.removeProperties("*"))
                                .to("direct:lose")),
                row(
                        "a new result",
                        r -> r.from("direct:steps")
                                .enrich("log:other", (own, other) -> new DefaultExchange(own.getContext()))
                                .to("direct:lose")));
    }

    static Stream<Arguments> moreSteps() {
        return Stream.of(
                row("a polled exchange with a lock", r -> {
                    r.from("timer:once?repeatCount=1&delay=0")
                            .to("redlock:other")
                            .to("seda:polled");
                    r.from("direct:steps").pollEnrich("seda:polled").to("direct:lose");
                }),
                row(
                        "a continued failure",
                        r -> r.from("direct:steps")
                                .onException(IOException.class)
                                .continued(true)
                                .end()
                                .throwException(new IOException("a fault"))
                                .to("direct:lose")),
                row("a continued failure in a called route", r -> {
                    r.from("direct:steps").to("direct:fail").to("direct:lose");
                    r.from("direct:fail")
                            .onException(IOException.class)
                            .continued(true)
                            .end()
                            .throwException(new IOException("a fault"));
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"steps", "moreSteps"})
    void theStepAfterTheLossDoesNotRun(String shape, Consumer<RouteBuilder> steps) throws Exception {
        start(steps);

        assertThat(locks.send("direct:in").getException(LeaseLostException.class))
                .isNotNull();
        assertThat(locks.journal.entries()).isEmpty();
    }

    @Test
    void aDeadLetterRouteStillRunsToItsEnd() throws Exception {
        start(r -> {
            r.from("direct:steps")
                    .errorHandler(r.deadLetterChannel("direct:dead"))
                    .removeProperties("*")
                    .throwException(new IOException("a fault"));
            r.from("direct:dead").removeProperties("*").to("direct:lose");
        });

        assertThat(locks.send("direct:in").getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("after the loss");
    }

    @Test
    void theExchangeStillReentersItsLockAndFreesItAfterAnError() throws Exception {
        start(r -> r.from("direct:steps")
                .removeProperties("*")
                .to("redlock:" + name)
                .process(exchange -> {
                    throw new LinkageError("a fault");
                }));

        assertThat(locks.send("direct:in").getException(LinkageError.class)).isNotNull();
        locks.awaitFree(name);
    }

    /** No step has set the endpoint from which Camel makes the mark of a handler, so the policy must. */
    @Test
    void aDeadLetterRouteInAPolicyRunsToItsEnd() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name);
        start(r -> r.from("timer:once?repeatCount=1&delay=0")
                .errorHandler(r.deadLetterChannel("direct:lose"))
                .policy(policy)
                .process(exchange -> lease.set(exchange.getProperty(RedlockConstants.LEASE, Lease.class)))
                .throwException(new IOException("a fault")));

        await().until(() -> locks.journal.has("after the loss"));
    }

    private void start(Consumer<RouteBuilder> steps) throws Exception {
        startRoutes(steps.andThen(r -> {
            r.from("direct:in")
                    .to("redlock:" + name)
                    .process(exchange -> lease.set(exchange.getProperty(RedlockConstants.LEASE, Lease.class)))
                    .to("direct:steps");
            r.from("direct:lose")
                    .process(exchange -> locks.lose(lease.get()))
                    .process(locks.journal.step("after the loss"));
        }));
    }
}
