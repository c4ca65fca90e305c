// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.camel.AsyncProcessor;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The holder of a lock needs the thread of a waiter, although no step of its route names that queue or pool. */
@Tag("camel-contract")
final class HiddenHolderIT extends OneLockContext {

    /** It is shorter than the default, after which a waiter would free its thread for any holder. */
    private static final String LOCK = "redlock:orders?timeout=10s";

    private static final String RELEASE = "redlock:orders?operation=release";
    private static final String QUEUE = "seda:work";
    private static final String REQUESTS = QUEUE + "?timeout=0";
    private static final int WAITERS = 3;

    private final BlockingQueue<Object> leases = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @ValueSource(strings = {"toD", "enrich", "recipientList", "template", "use"})
    void theHoldersRequestIsQueuedBehindItsWaiters(String request) throws Exception {
        start(r -> {
            r.from(QUEUE).filter(r.body().isEqualTo("waiter")).to(LOCK).end().process(locks.journal.step("done"));
            ProcessorDefinition<?> holder = r.from("direct:in")
                    .to(LOCK)
                    .process(any -> queueWaiters())
                    .setExchangePattern(ExchangePattern.InOut);
            switch (request) {
                case "toD" -> holder.toD("${body}");
                case "enrich" -> holder.enrich(REQUESTS);
                case "recipientList" -> holder.recipientList(r.body());
                default -> holder.process(any -> locks.template().requestBody(REQUESTS, "request"));
            }
        });

        if (request.equals("use")) {
            engine().use(engine().request("orders"), (lease, signal) -> {
                queueWaiters();
                return locks.template().requestBody(REQUESTS, "request");
            });
        } else {
            locks.template().sendBody("direct:in", REQUESTS);
        }

        assertThatAllFinish(WAITERS + 1);
    }

    @Test
    void javaCodeSendsItsLeaseToAReleaseStepBehindTheWaiters() throws Exception {
        start(r -> r.from(QUEUE).to("direct:events").process(locks.journal.step("done")));
        Lease lease =
                engine().acquire(engine().request("orders").autoExtend(true)).orElseThrow();
        queueWaiters();

        locks.template().sendBodyAndProperty(QUEUE, "end", RedlockConstants.LEASE, lease);

        assertThatAllFinish(WAITERS + 1);
    }

    /** Nothing shows that the holder needs the queue, so the waiter frees its thread after the default timeout. */
    @Test
    void javaCodeWaitsForAMessageBehindTheWaiters() throws Exception {
        locks.component().getConfiguration().setTimeout(500L);
        start(r -> r.from(QUEUE)
                .filter(r.body().isEqualTo("waiter"))
                .to(LOCK)
                .end()
                .process(locks.journal.step("done")));

        engine().use(engine().request("orders").timeout(Duration.ofSeconds(10)), (lease, signal) -> {
            queueWaiters();
            locks.template().sendBody(QUEUE, "other");
            await().until(() -> locks.journal.has("done"));
            return true;
        });

        assertThatAllFinish(WAITERS + 1);
    }

    @Test
    void aCopyQueuesTheEndOfAManualLock() throws Exception {
        start(r -> {
            r.from(QUEUE)
                    .filter(r.body().isEqualTo("end"))
                    .to(RELEASE)
                    .process(locks.journal.step("done"))
                    .stop()
                    .end()
                    .to(LOCK + "&scope=manual")
                    .wireTap("direct:worker");
            r.from("direct:worker").delay(200).setBody(r.constant("end")).to(QUEUE);
        });

        queueWaiters();

        assertThatAllFinish(WAITERS);
    }

    @Test
    void aLaterFileEndsAManualLock(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("1"), "holder");
        Files.writeString(folder.resolve("2"), "waiter");
        Files.writeString(folder.resolve("3"), "end");

        start(r -> r.from("file:" + folder + "?initialDelay=0&sortBy=file:name")
                .convertBodyTo(String.class)
                .to("direct:events")
                .process(locks.journal.step("done")));

        assertThatAllFinish(3);
    }

    @Test
    void aHandedOverLockIsQueuedBehindItsWaiters() throws Exception {
        start(r -> r.from(QUEUE)
                .choice()
                .when(r.body().isEqualTo("waiter"))
                .to(LOCK)
                .to("redlock:orders?operation=handover")
                .setBody(r.constant("second round"))
                .to(QUEUE)
                .otherwise()
                .to("redlock:orders?operation=adopt")
                .process(locks.journal.step("done")));

        queueWaiters();

        assertThatAllFinish(WAITERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "client after threads", "redelivery"})
    void theWaitersFillAPoolThatNoStepNames(String kind) throws Exception {
        ScheduledExecutorService pool =
                locks.context.getExecutorServiceManager().newSingleThreadScheduledExecutor(this, "client");
        AsyncProcessor client = CallersThreadIT.replyOn(pool);
        Set<String> tried = ConcurrentHashMap.newKeySet();
        Processor failsEveryOtherTime = call -> {
            if (!tried.remove(call.getExchangeId()) && tried.add(call.getExchangeId())) {
                throw new IOException("busy");
            }
        };
        Processor step = kind.equals("redelivery") ? failsEveryOtherTime : client;
        start(r -> {
            r.onException(IOException.class)
                    .maximumRedeliveries(2)
                    .redeliveryDelay(100)
                    .asyncDelayedRedelivery();
            r.from("direct:work").process(step).to(LOCK).process(step).process(locks.journal.step("done"));
            r.from("direct:pool").threads(2).to("direct:work");
        });
        int callers = kind.equals("redelivery") ? 15 : WAITERS; // Camel redelivers on ten threads.

        IntStream.range(0, callers)
                .forEach(call -> sendAside(kind.endsWith("threads") ? "direct:pool" : "direct:work", ""));

        assertThatAllFinish(callers);
    }

    @Test
    void aSplitAndAMulticastShareAnExecutor() throws Exception {
        ExecutorService pool = locks.context.getExecutorServiceManager().newFixedThreadPool(this, "shared", 2);
        start(r -> {
            r.from("direct:in")
                    .split(r.body())
                    .executorService(pool)
                    .to(LOCK)
                    .to("direct:both")
                    .process(locks.journal.step("done"));
            r.from("direct:both").multicast().executorService(pool).to("mock:a", "mock:b");
        });

        locks.template().sendBody("direct:in", Collections.nCopies(6, "part"));

        assertThatAllFinish(6);
    }

    /** Requests wait in the queue, but the holder has sent none of them. */
    @ParameterizedTest
    @ValueSource(strings = {"direct:sleeps", "direct:delays", "direct:awaitsClient", "direct:manual"})
    void aHolderThatIsJustSlowLeavesTheWaitersTheirThread(String holder) throws Exception {
        int slow = 1_500;
        ScheduledExecutorService pool =
                locks.context.getExecutorServiceManager().newSingleThreadScheduledExecutor(this, "client");
        start(r -> {
            r.from(QUEUE)
                    .to(LOCK)
                    .process(any -> locks.journal.write(Thread.currentThread().getName()));
            r.from("direct:hold").to(LOCK).to("direct:ask");
            r.from("direct:ask").process(any -> IntStream.range(0, WAITERS).forEach(call -> sendAside(QUEUE, "")));
            r.from("direct:sleeps").to("direct:hold").process(any -> Thread.sleep(slow));
            r.from("direct:delays").to("direct:hold").delay(slow).log("late");
            r.from("direct:awaitsClient").to("direct:hold").loop(slow / 100).process(CallersThreadIT.replyOn(pool));
            r.from("direct:manual").to(LOCK + "&scope=manual").to("direct:ask").wireTap("direct:worker");
            r.from("direct:worker").process(any -> Thread.sleep(slow)).to(RELEASE);
        });

        locks.send(holder);

        await().until(() -> locks.journal.entries().size() == WAITERS);
        assertThat(locks.journal.entries()).allMatch(thread -> thread.contains("seda://work"));
    }

    /** Adds a handler, and a route in which a message takes a lock or ends one. */
    private void start(Consumer<RouteBuilder> routes) throws Exception {
        startRoutes(r -> {
            r.onException(Exception.class)
                    .handled(true)
                    .process(failed -> locks.journal.write(failed.getProperty(Exchange.EXCEPTION_CAUGHT)
                            .getClass()
                            .getSimpleName()));
            routes.accept(r);
            r.from("direct:events")
                    .choice()
                    .when(r.body().isEqualTo("holder"))
                    .to(LOCK + "&scope=manual")
                    .process(begin -> leases.add(begin.getProperty(RedlockConstants.LEASE)))
                    .when(r.body().isEqualTo("waiter"))
                    .to(LOCK)
                    .otherwise()
                    .process(end -> leases.forEach(lease -> end.setProperty(RedlockConstants.LEASE, lease)))
                    .to(RELEASE);
        });
    }

    private Redlock engine() {
        return locks.component().redlock();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The journal has the outcome.
    private void sendAside(String uri, String body) {
        locks.template().asyncRequestBody(uri, body);
    }

    private void queueWaiters() {
        IntStream.range(0, WAITERS).forEach(waiter -> locks.template().sendBody(QUEUE, "waiter"));
    }

    private void assertThatAllFinish(int exchanges) {
        await().until(() ->
                locks.journal.entries().size() >= exchanges || locks.journal.has("LockNotAcquiredException"));
        assertThat(locks.journal.entries()).containsOnly("done").hasSize(exchanges);
    }
}
