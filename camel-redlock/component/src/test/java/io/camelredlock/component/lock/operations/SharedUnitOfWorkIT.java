// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.support.builder.ExpressionBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Locks in the parts of an exchange, and in other copies that it waits for. */
@Tag("thorough")
final class SharedUnitOfWorkIT extends OneLockContext {

    private Exchange send(String body, Consumer<RouteBuilder> route) throws Exception {
        startRoutes(route);
        return locks.template()
                .request("direct:start", exchange -> exchange.getMessage().setBody(body));
    }

    @Test
    void parallelPartsExcludeEachOther() throws Exception {
        CyclicBarrier both = new CyclicBarrier(2);
        Exchange done = send(
                "a,a",
                r -> r.from("direct:start")
                        .to("redlock:all")
                        .split(r.body().tokenize(","))
                        .parallelProcessing()
                        .shareUnitOfWork()
                        .process(exchange -> both.await(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .toD("redlock:article-${body}")
                        .process(locks.journal.step("in"))
                        .delay(300)
                        .process(locks.journal.step("out"))
                        .toD("redlock:article-${body}?operation=release")
                        .end());

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("in", "out", "in", "out");
    }

    @Test
    void namesThePartThatKeepsTheLock() throws Exception {
        Exchange done = send(
                "a,a",
                r -> r.from("direct:start")
                        .onException(LockNotAcquiredException.class)
                        .onExceptionOccurred(refused -> workMayEnd.countDown())
                        .end()
                        .split(r.body().tokenize(","))
                        .parallelProcessing()
                        .shareUnitOfWork()
                        .toD("redlock:article-${body}?timeout=1s")
                        .process(exchange -> workMayEnd.await())
                        .end());

        assertThat(done.getException())
                .isInstanceOf(LockNotAcquiredException.class)
                .hasMessageContaining("another part of the same unit of work");
    }

    @Test
    void sequentialPartsShareALock() throws Exception {
        Exchange done = send(
                "a,b,a",
                r -> r.from("direct:start")
                        .split(r.body().tokenize(","))
                        .shareUnitOfWork()
                        .stopOnException()
                        .toD("redlock:article-${body}")
                        .process(locks.observe("article-a"))
                        .end()
                        .process(locks.observe("article-b")));

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("held", "held", "held", "held");
        locks.awaitFree("article-a");
        locks.awaitFree("article-b");
    }

    @Test
    void eachRoundOfALoopWithCopiesMayLockTheSame() throws Exception {
        Exchange done = send(
                "a",
                r -> r.from("direct:start")
                        .loop(3)
                        .copy()
                        .to("redlock:orders?timeout=1s")
                        .process(locks.observe("orders"))
                        .end()
                        .process(locks.observe("orders")));

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("held", "held", "held", "held");
        locks.awaitFree("orders");
    }

    @Test
    void parallelPartsInALoopExcludeEachOther() throws Exception {
        Exchange done = send(
                "a,a",
                r -> r.from("direct:start")
                        .loop(2)
                        .copy()
                        .split(r.body().tokenize(","))
                        .parallelProcessing()
                        .shareUnitOfWork()
                        .toD("redlock:article-${body}")
                        .process(locks.journal.step("in"))
                        .delay(100)
                        .process(locks.journal.step("out"))
                        .toD("redlock:article-${body}?operation=release")
                        .end()
                        .end());

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("in", "out", "in", "out", "in", "out", "in", "out");
    }

    @Test
    void aPartCannotWaitForItsParent() throws Exception {
        Exchange done = send(
                "a",
                r -> r.from("direct:start")
                        .to("redlock:orders")
                        .split(r.body())
                        .stopOnException()
                        .to("redlock:orders"));

        assertThat(done.getException())
                .hasRootCauseInstanceOf(IllegalArgumentException.class)
                .hasStackTraceContaining("waits for this copy of it");
    }

    @Test
    void aRecipientListThatWouldLockNothingIsRefused() throws Exception {
        Exchange done = send(
                "a",
                r -> r.from("direct:start")
                        .recipientList(r.simple("redlock:order-${body}"))
                        .process(locks.journal.step("after")));

        assertThat(done.getException()).hasStackTraceContaining("use toD(");
        assertThat(locks.journal.entries()).isEmpty();
    }

    static Stream<Arguments> dynamicSteps() {
        Iterator<String> once = List.of("redlock:order-a").iterator();
        return Stream.of(
                row(
                        "recipientList with shareUnitOfWork",
                        r -> r.from("direct:start")
                                .recipientList(r.simple("redlock:order-${body}"))
                                .shareUnitOfWork()
                                .to("direct:next")),
                row(
                        "routingSlip",
                        r -> r.from("direct:start")
                                .routingSlip(r.simple("redlock:order-${body}"))
                                .to("direct:next")),
                row(
                        "dynamicRouter",
                        r -> r.from("direct:start")
                                .dynamicRouter(ExpressionBuilder.exchangeExpression(
                                        exchange -> once.hasNext() ? once.next() : null))
                                .to("direct:next")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dynamicSteps")
    void theExchangeOwnsTheLock(String name, Consumer<RouteBuilder> route) throws Exception {
        Exchange done = send("a", r -> {
            r.from("direct:next").process(locks.observe("order-a"));
            route.accept(r);
        });

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("held");
    }

    static Stream<Arguments> copiesThatNobodyWaitsFor() {
        return Stream.of(
                row("wireTap", r -> r.from("direct:start").to("redlock:orders").wireTap("direct:copy")),
                row(
                        "aggregate",
                        r -> r.from("direct:start")
                                .to("redlock:orders")
                                .aggregate(r.constant(1), AggregationStrategies.useLatest())
                                .completionSize(1)
                                .parallelProcessing()
                                .to("direct:copy")),
                row(
                        "onCompletion",
                        r -> r.from("direct:start")
                                .onCompletion()
                                .parallelProcessing()
                                .to("direct:copy")
                                .end()
                                .to("redlock:orders")),
                row("an exchange that passed the lock on", r -> {
                    r.from("direct:start").to("redlock:orders").to("seda:first?waitForTaskToComplete=Never");
                    r.from("seda:first")
                            .to("seda:second?waitForTaskToComplete=Never")
                            .to("direct:copy");
                    r.from("seda:second").delay(300);
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("copiesThatNobodyWaitsFor")
    void aDetachedCopyWaitsForTheLock(String name, Consumer<RouteBuilder> route) throws Exception {
        Exchange done = send("a", r -> {
            r.from("direct:copy").to("redlock:orders").process(locks.journal.step("in turn"));
            route.accept(r);
        });

        assertThat(done.getException()).isNull();
        await().until(() -> locks.journal.has("in turn"));
    }

    @Test
    void aResultCarriesNoEndedLock() throws Exception {
        Exchange done = send("a", r -> {
            r.from("direct:start")
                    .to("redlock:orders")
                    .enrich("direct:stock")
                    .process(exchange -> locks.journal.write(exchange.getProperty(RedlockConstants.LEASE, Lease.class)
                            .resources()
                            .toString()));
            r.from("direct:stock").to("redlock:stock");
        });

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("[orders]");
        assertThat(locks.hasWarnedOfCopies()).isFalse();
    }
}
