// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The loss guard skips error handlers, and applies again after them. */
@Tag("thorough")
final class LockAfterFailureIT extends OneLockContext {

    @BeforeEach
    void bindLoss(RedisNodes nodes) {
        locks.withShortTtl().context.getRegistry().bind("lose", loseTheLock(nodes));
    }

    private static Processor loseTheLock(RedisNodes nodes) {
        return exchange -> {
            Lease lease = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
            nodes.forEach(RedisNode::flush);
            await().until(() -> !lease.isValid());
        };
    }

    private static Processor failOnce() {
        Iterator<Exception> failures =
                List.<Exception>of(new IllegalStateException("once")).iterator();
        return exchange -> exchange.setException(failures.hasNext() ? failures.next() : null);
    }

    private void start(Consumer<RouteBuilder> route) throws Exception {
        locks.start(new RouteBuilder() {
            @Override
            public void configure() {
                route.accept(this);
                from("direct:goOn").process("lose").process(locks.journal.step("after"));
            }
        });
    }

    static Stream<Arguments> failuresThatAreOver() {
        return Stream.of(
                row(
                        "a step that was redelivered",
                        r -> r.from("direct:start")
                                .errorHandler(r.defaultErrorHandler()
                                        .maximumRedeliveries(1)
                                        .redeliveryDelay(1))
                                .to("redlock:orders")
                                .process(failOnce())
                                .to("direct:goOn")),
                row(
                        "a doTry that caught something",
                        r -> r.from("direct:start")
                                .to("redlock:orders")
                                .doTry()
                                .process(failOnce())
                                .doCatch(IllegalStateException.class)
                                .end()
                                .to("direct:goOn")),
                row(
                        "a circuitBreaker that fell back",
                        r -> r.from("direct:start")
                                .to("redlock:orders")
                                .circuitBreaker()
                                .process(failOnce())
                                .onFallback()
                                .to("mock:fallback")
                                .end()
                                .to("direct:goOn")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failuresThatAreOver")
    void reportsALossAfter(String failure, Consumer<RouteBuilder> route) throws Exception {
        start(route);

        Exchange done = locks.send("direct:start");

        assertThat(done.getException()).isInstanceOf(LeaseLostException.class);
        assertThat(locks.journal.entries()).isEmpty();
    }

    @Test
    void aStepIsNotRedeliveredWithoutTheLock(RedisNodes nodes) throws Exception {
        Processor fail = failOnce();
        start(r -> r.from("direct:start")
                .errorHandler(r.defaultErrorHandler()
                        .maximumRedeliveries(1)
                        .redeliveryDelay(1)
                        .onRedelivery(loseTheLock(nodes)))
                .to("redlock:orders")
                .process(exchange -> {
                    locks.journal.write("attempt");
                    fail.process(exchange);
                }));

        Exchange done = locks.send("direct:start");

        assertThat(done.getException()).isInstanceOf(LeaseLostException.class);
        assertThat(locks.journal.entries()).containsExactly("attempt");
    }

    @Test
    void aRetriedRouteEntersOnce() throws Exception {
        start(r -> {
            r.from("direct:start")
                    .errorHandler(r.defaultErrorHandler().maximumRedeliveries(1).redeliveryDelay(1))
                    .to("direct:called");
            r.from("direct:called")
                    .errorHandler(r.noErrorHandler())
                    .to("redlock:orders")
                    .process(failOnce())
                    .to("redlock:orders?operation=release");
        });

        Exchange done = locks.send("direct:start");

        assertThat(done.getException()).isNull();
        assertThat(done.getMessage().getHeader(RedlockConstants.RELEASE)).isEqualTo("RELEASED");
    }

    @Test
    void skipsTheHandlerOfAnEarlyFailure() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("orders");
        start(r -> {
            r.onException(IllegalStateException.class).handled(true).to("direct:handler");
            r.from("timer:once?repeatCount=1&delay=0").policy(policy).process(failOnce());
            r.from("direct:handler").errorHandler(r.noErrorHandler()).to("direct:goOn");
        });

        await().until(() -> locks.journal.has("after"));
    }

    @Test
    void aCircuitBreakerCannotReacquireTheLock() throws Exception {
        start(r -> r.from("direct:start")
                .to("redlock:orders")
                .circuitBreaker()
                .to("redlock:orders")
                .end());

        assertThat(locks.send("direct:start").getException()).hasStackTraceContaining("waits for this copy of it");
    }
}
