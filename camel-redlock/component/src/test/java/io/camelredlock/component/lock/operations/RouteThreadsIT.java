// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The threads on which routes wait and resume. */
@Tag("thorough")
final class RouteThreadsIT extends OneLockContext {

    @BeforeEach
    void startRoutes() throws Exception {
        locks.start(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:default")
                        .to("redlock:orders")
                        .process(this::thread)
                        .to("redlock:orders?operation=release")
                        .process(this::thread);
                from("direct:transacted")
                        .process(exchange -> exchange.getUnitOfWork().beginTransactedBy("a transaction"))
                        .to("redlock:orders?synchronous=false")
                        .process(this::thread)
                        .to("redlock:orders?operation=release&synchronous=false")
                        .process(this::thread);
                from("direct:busy")
                        .toD("redlock:order-${header.id}?synchronous=false")
                        .process(locks.journal.workUntil(workMayEnd, "work"))
                        .process(locks.journal.step("still locked"));
                from("direct:calling")
                        .toD("redlock:order-${header.id}?timeout=60s&synchronous=false")
                        .process(exchange -> locks.template().send("direct:called", exchange))
                        .process(locks.journal.step("called"));
                from("direct:called").toD("redlock:article-${header.id}?timeout=60s&synchronous=false");
                from("direct:waiting").to("redlock:orders?timeout=20s");
            }

            private void thread(Exchange exchange) {
                locks.journal.write(Thread.currentThread().getName());
            }
        });
    }

    private CompletableFuture<Exchange> send(String uri, int id) {
        return locks.template().asyncSend(uri, exchange -> exchange.getMessage().setHeader("id", id));
    }

    @Test
    void aStepStaysOnItsThread() {
        locks.send("direct:default");

        assertThat(locks.journal.entries())
                .hasSize(2)
                .containsOnly(Thread.currentThread().getName());
    }

    @Test
    void anExchangeInATransactionStaysOnItsThread() {
        assertThat(locks.send("direct:transacted").getException()).isNull();

        assertThat(locks.journal.entries())
                .hasSize(2)
                .containsOnly(Thread.currentThread().getName());
        locks.awaitFree("orders");
    }

    @Test
    void aThreadThatWaitsCanBeInterrupted() {
        Lease theirs = locks.heldByOther("orders");
        CompletableFuture<Thread> waiting = new CompletableFuture<>();
        CompletableFuture<Exchange> sent = CompletableFuture.supplyAsync(() -> {
            waiting.complete(Thread.currentThread());
            return locks.send("direct:waiting");
        });
        Thread thread = waiting.join();
        await().until(() ->
                locks.context.getInflightRepository().size() == 1 && thread.getState() == Thread.State.TIMED_WAITING);

        thread.interrupt();

        assertThat(sent.join().getException()).isInstanceOf(InterruptedException.class);
        theirs.release();
        locks.awaitFree("orders");
    }

    @Test
    void blockedRoutesDoNotDelayExtensions(RedisNodes nodes) {
        List<CompletableFuture<Exchange>> sent =
                IntStream.range(0, 32).mapToObj(id -> send("direct:busy", id)).toList();
        await().until(() -> locks.journal.count("work begins") == 32);
        await().during(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(IntStream.range(0, 32))
                        .allMatch(id -> nodes.get(0).get("redlock:order-" + id).isPresent()));

        workMayEnd.countDown();

        assertThat(sent)
                .allSatisfy(
                        exchange -> assertThat(exchange.join().getException()).isNull());
        assertThat(locks.journal.count("still locked")).isEqualTo(32);
    }

    @Test
    void nestedRoutesDoNotDeadlock() {
        List<CompletableFuture<Exchange>> sent = IntStream.range(0, 100)
                .mapToObj(id -> send("direct:calling", id))
                .toList();

        await().until(() -> locks.journal.count("called") == 100);

        assertThat(sent)
                .allSatisfy(
                        exchange -> assertThat(exchange.join().getException()).isNull());
    }
}
