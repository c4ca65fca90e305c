// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.AsyncProducer;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exchanges wait for a lock in a queue or pool that its holder needs. All must finish, and one at a time. */
@Tag("camel-contract")
final class HolderNeedsThreadIT extends OneLockContext {

    /** It is shorter than the default, after which a waiter would free its thread for any holder. */
    private static final String LOCK = "redlock:orders?timeout=20s";

    private static final int CALLERS = 12;

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private final AtomicInteger inside = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "permit", "request", "computed"})
    void theHolderIsQueuedBehindItsWaiters(String shape) throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("orders");
        policy.setTimeout(20_000L);
        String lock = shape.equals("permit") ? LOCK + "&permits=2" : LOCK;
        startRoutes(r -> {
            countFailures(r);
            r.from("direct:policy").policy(policy).process(this::work);
            r.from("direct:step").to(lock).process(this::work);
            r.from("seda:work")
                    .choice()
                    .when(r.body().isEqualTo("waiter"))
                    .to(shape.equals("policy") ? "direct:policy" : "direct:step")
                    .otherwise()
                    .process(this::work);
            ProcessorDefinition<?> holder = r.from("direct:in").to(lock).process(any -> queueWaiters("seda:work", 5));
            switch (shape) {
                case "request" -> holder.to(ExchangePattern.InOut, "seda:work?timeout=0");
                case "computed" -> holder.toD("seda:${body}");
                default -> holder.to("seda:work");
            }
        });
        if (shape.equals("permit")) {
            locks.keptByOther("orders#2");
        }

        locks.template().sendBody("direct:in", "work");

        assertThatAllFinish(6);
    }

    @Test
    void aQueueFeedsItself() throws Exception {
        startRoutes(r -> {
            countFailures(r);
            r.from("seda:work")
                    .to(LOCK)
                    .process(this::work)
                    .filter(r.body().isEqualTo("waiter"))
                    .setBody(r.constant("second round"))
                    .to("seda:work");
        });

        queueWaiters("seda:work", 5);

        assertThatAllFinish(10);
    }

    /** Each caller passes the same pool before its lock and under it. */
    @ParameterizedTest
    @ValueSource(strings = {"threads", "executor", "delay", "split", "reply", "part"})
    void theWaitersFillAPoolThatTheHolderPasses(String pool) throws Exception {
        locks.context.addComponent("jms", BROKER.component());
        ExecutorService shared = locks.context.getExecutorServiceManager().newFixedThreadPool(this, "shared", 2);
        ScheduledExecutorService delays =
                locks.context.getExecutorServiceManager().newScheduledThreadPool(this, "d", 2);
        startRoutes(r -> {
            countFailures(r);
            r.from("jms:partner").log("answered");
            for (String pass : List.of("direct:before", "direct:under")) {
                RouteDefinition route = r.from(pass);
                switch (pool) {
                    case "executor" -> route.threads().executorService(shared);
                    case "part" -> route.multicast().to("direct:delay");
                    default -> route.to("direct:" + pool);
                }
            }
            r.from("direct:threads").threads(2, 2);
            r.from("direct:delay").delay(30).executorService(delays).end();
            r.from("direct:split")
                    .split(r.constant("a,b"))
                    .executorService(shared)
                    .log("part");
            r.from("direct:reply").to(ExchangePattern.InOut, "jms:partner");
            r.from("direct:in").to("direct:before").to(LOCK).to("direct:under").process(this::work);
        });
        Lease theirs = locks.keptByOther("orders");
        AsyncProducer producer = locks.context.getEndpoint("direct:in").createAsyncProducer();
        producer.start();
        for (int call = 0; call < CALLERS; call++) {
            producer.process(producer.getEndpoint().createExchange(), done -> {});
        }

        theirs.release();

        assertThatAllFinish(CALLERS);
    }

    /** The parts enter the lock of their whole in turns, and the one whose turn it is needs the pool. */
    @Test
    void partsThatWaitForTheirTurnFillAPool() throws Exception {
        startRoutes(r -> {
            countFailures(r);
            r.from("direct:pool").threads(1, 1);
            r.from("direct:in")
                    .to(LOCK)
                    .split(r.constant("a,b,c,d"))
                    .parallelProcessing()
                    .shareUnitOfWork()
                    .to("direct:pool")
                    .to(LOCK)
                    .to("direct:pool")
                    .process(this::work);
        });

        locks.send("direct:in");

        assertThatAllFinish(4);
    }

    /** Each holder is queued behind the waiter for the other's lock, which may as well be held by another member. */
    @Test
    void aWaiterKeepsOutTheHolderOfAnotherLock() throws Exception {
        startRoutes(r -> {
            countFailures(r);
            r.from("seda:work")
                    .filter(r.body().isEqualTo("waiter"))
                    .to("redlock:orders?timeout=8s")
                    .end()
                    .process(this::work);
            r.from("direct:in").to("redlock:stock?timeout=50s").to("seda:work");
        });
        Lease theirs = locks.keptByOther("orders");
        queueWaiters("seda:work", 1);

        locks.template().sendBody("direct:in", "holder");

        assertThatAllFinish(1);
        theirs.release();
        assertThatAllFinish(2);
    }

    @Test
    void aStepThatInsistsOnItsThreadTimesOutAndLetsTheHolderOn() throws Exception {
        startRoutes(r -> {
            countFailures(r);
            r.from("seda:work").to("redlock:orders?synchronous=true&timeout=1s").process(this::work);
            r.from("direct:in")
                    .to(LOCK)
                    .process(any -> queueWaiters("seda:work", 1))
                    .to("seda:work");
        });

        locks.template().sendBody("direct:in", "holder");

        await().until(() -> locks.journal.entries().size() == 2);
        assertThat(locks.journal.entries()).containsExactly("LockNotAcquiredException", "done");
    }

    /**
     * The source forgets its items, so they outwait a busy lock. A step of the application has moved them to a pool
     * that we do not know.
     */
    @ParameterizedTest
    @CsvSource({"'', done", "?synchronous=true, LockNotAcquiredException"})
    @Tag("slow")
    @Tag("lengthy")
    void nobodyOutwaitsAHolderOfThisMemberOnAnUnknownThread(String option, String outcome) throws Exception {
        locks.context.addComponent("jms", BROKER.component());
        AsyncProcessor client = CallersThreadIT.replyOn(
                locks.context.getExecutorServiceManager().newSingleThreadScheduledExecutor(this, "client"));
        startRoutes(r -> {
            countFailures(r);
            r.from("jms:orders?concurrentConsumers=2")
                    .process(client)
                    .to("redlock:orders" + option)
                    .process(any -> await().until(() ->
                            locks.context.getInflightRepository().size() == 2 || locks.journal.has("done")))
                    .process(client)
                    .process(this::work);
        });

        await().until(() -> BROKER.consumerCount("orders") == 2); // A single one would fetch both messages.
        queueWaiters("jms:orders", 2);

        await().until(() -> locks.journal.entries().size() == 2);
        assertThat(locks.journal.entries()).containsExactlyInAnyOrder("done", outcome);
    }

    private void countFailures(RouteBuilder routes) {
        routes.onException(Exception.class)
                .handled(true)
                .process(failed -> locks.journal.write(
                        failed.getProperty(Exchange.EXCEPTION_CAUGHT).getClass().getSimpleName()));
    }

    private void queueWaiters(String queue, int waiters) {
        ProducerTemplate template = locks.template();
        IntStream.range(0, waiters).forEach(waiter -> template.sendBody(queue, "waiter"));
    }

    private void work(Exchange exchange) throws InterruptedException {
        boolean isAlone = inside.incrementAndGet() == 1;
        Thread.sleep(5);
        inside.decrementAndGet();
        locks.journal.write(isAlone ? "done" : "overlap");
    }

    private void assertThatAllFinish(int exchanges) {
        await().until(() -> locks.journal.entries().size() >= exchanges);
        assertThat(locks.journal.entries()).hasSize(exchanges).containsOnly("done");
    }
}
