// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.camelredlock.component.fixture.Mosquitto;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.camel.ExchangePattern;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.component.mock.MockEndpoint;
import org.apache.camel.component.seda.SedaEndpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer that waits for a busy lock neither costs its source other messages, nor fills the heap. */
@Tag("camel-contract")
final class BlockedQueueIT extends OneLockContext {

    private static final String LOCK = "redlock:orders?lockName=order-${body}";
    private static final String QUEUE = "seda:work?size=20";

    private void startWork(String source, String lock) throws Exception {
        startRoutes(r -> r.from(source)
                .routeId("work")
                .errorHandler(r.deadLetterChannel("mock:dead"))
                .to(lock)
                .process(locks.journal.step("done")));
    }

    private int queued() {
        return locks.context.getEndpoint(QUEUE, SedaEndpoint.class).getCurrentQueueSize();
    }

    private int inFlight() {
        return locks.context.getInflightRepository().size("work");
    }

    /** Sends as soon as the queue is no more than half full, which needs a consumer that takes its messages. */
    private void sendWithoutHurry(ProducerTemplate sender, Object order) {
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(() -> queued() <= 10);
        sender.sendBody(QUEUE, order);
    }

    @Test
    void otherOrdersPassABusyOneBeforeTheQueueOverflows() throws Exception {
        startWork(QUEUE, LOCK);
        Lease theirs = locks.keptByOther("order-0");
        ProducerTemplate sender = locks.template();

        IntStream.range(0, 60).forEach(order -> sendWithoutHurry(sender, order));

        await().until(() -> locks.journal.count("done") == 59);
        theirs.release();
        await().until(() -> locks.journal.count("done") == 60);
    }

    /** Some endpoint of the queue blocks, but the sender that would fail does not. */
    @ParameterizedTest
    @ValueSource(strings = {"the consumer's", "an idle route's", "that of a next queue"})
    void aBlockingEndpointDoesNotLetAnotherSenderFail(String blocking) throws Exception {
        String next = "seda:next?size=4&blockWhenFull=true";
        startRoutes(r -> {
            r.from("direct:work").to(LOCK).process(locks.journal.step("done"));
            switch (blocking) {
                case "the consumer's" -> r.from(QUEUE + "&blockWhenFull=true").to("direct:work");
                case "an idle route's" -> {
                    r.from(QUEUE).to("direct:work");
                    r.from("direct:bulk").to(QUEUE + "&blockWhenFull=true");
                }
                default -> {
                    r.from(QUEUE).to(next);
                    r.from(next).to("direct:work");
                }
            }
        });
        Lease theirs = locks.keptByOther("order-0");
        ProducerTemplate sender = locks.template();

        IntStream.range(0, 60).forEach(order -> sendWithoutHurry(sender, order));

        theirs.release();
        await().until(() -> locks.journal.count("done") == 60);
    }

    @Test
    void aSenderThatBlocksIsSlowedDown() throws Exception {
        startWork(QUEUE, LOCK);
        Lease theirs = locks.keptByOther("order-0");
        ProducerTemplate sender = locks.template();

        CompletableFuture<Void> sending = CompletableFuture.runAsync(
                () -> IntStream.range(0, 60).forEach(any -> sender.sendBody(QUEUE + "&blockWhenFull=true", 0)));

        // A consumer that begins before its context has started sleeps for a second, while the queue fills.
        await().until(() -> (queued() == 20 && inFlight() > 0) || sending.isDone());
        await().during(Duration.ofMillis(300)).until(() -> queued() == 20 || sending.isDone());
        assertThat(inFlight()).isOne();
        theirs.release();
        await().until(() -> locks.journal.count("done") == 60);
    }

    @Test
    @Tag("thorough")
    void theConsumerBlocksAfterAThousandFreedWaiters() throws Exception {
        startWork(QUEUE, LOCK);
        ProducerTemplate sender = locks.template();
        for (int round = 1; round <= 2; round++) { // a waiter that has got its lock makes room again
            Lease theirs = locks.keptByOther("order-0");
            IntStream.range(0, 1_011).forEach(any -> sendWithoutHurry(sender, 0));
            IntStream.range(0, 5).forEach(any -> sender.sendBody(QUEUE, 0));

            await().during(Duration.ofMillis(300)).until(() -> inFlight() == 1_001 && queued() == 15);

            theirs.release();
            int sent = round * 1_016;
            await().until(() -> locks.journal.count("done") == sent);
            locks.awaitFree("order-0");
        }
    }

    /** One after the other, the waits would take 80 s. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStopEndsTheWaitsOfABacklogInTime(boolean stopsContext) throws Exception {
        locks.context.getShutdownStrategy().setTimeout(15);
        startWork("seda:work", LOCK + "&timeout=1s");
        MockEndpoint dead = locks.context.getEndpoint("mock:dead", MockEndpoint.class);
        AtomicInteger deadLetters = new AtomicInteger();
        dead.whenAnyExchangeReceived(any -> deadLetters.incrementAndGet());
        locks.keptByOther("order-0");
        ProducerTemplate sender = locks.template();
        IntStream.range(0, 80).forEach(any -> sender.sendBody("seda:work", 0));

        if (stopsContext) {
            locks.context.stop();
        } else {
            locks.context.getRouteController().stopRoute("work");
        }

        assertThat(deadLetters).hasValue(80);
        assertThat(locks.context.getShutdownStrategy().isTimeoutOccurred()).isFalse();
    }

    /** No order is in a lock step during the first tenth of the stop. Order 1 then outlasts order 2. */
    @ParameterizedTest
    @CsvSource({"InOnly, ''", "InOut, ''", "InOnly, &timeout=20s"})
    @Tag("slow")
    void aBacklogBehindLongWorkRunsSideBySideInAStop(ExchangePattern pattern, String option) throws Exception {
        locks.context.getShutdownStrategy().setTimeout(15);
        Lease theirs = locks.keptByOther("order-1");
        startRoutes(r -> r.from("seda:work").to(LOCK + option).process(exchange -> {
            int order = exchange.getMessage().getBody(Integer.class);
            locks.journal.write("began " + order);
            if (order == 0) {
                await().until(locks.context::isStopping);
                Thread.sleep(3_000);
                CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS).execute(theirs::release);
            } else if (order == 1) {
                await().until(() -> locks.journal.count("done 2") == 1);
            }
            locks.journal.write("done " + order);
        }));
        ProducerTemplate sender = locks.template();
        IntStream.range(0, 3)
                .forEach(order -> sender.sendBody("seda:work?waitForTaskToComplete=Never", pattern, order));
        await().until(() -> locks.journal.count("began 0") == 1);

        locks.context.stop();

        assertThat(locks.journal.entries()).contains("done 0", "done 1", "done 2");
    }

    @Test
    void aShortBacklogKeepsItsThreadThroughAStop() throws Exception {
        startRoutes(r -> r.from("seda:work")
                .process(any -> await().until(() -> !locks.context.isStarted()))
                .to(LOCK)
                .process(any -> locks.journal.write(Thread.currentThread().getName())));
        ProducerTemplate sender = locks.template();
        IntStream.range(0, 5).forEach(order -> sender.sendBody("seda:work", order));

        locks.context.stop();

        assertThat(locks.journal.entries()).hasSize(5).allMatch(thread -> thread.contains("seda://work"));
    }

    /** The wait is far longer than the stop may take, and it blocks the thread that the consumer wants back. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "seda:work",
                "timer:work?repeatCount=1&delay=0",
                "scheduler:work?repeatCount=1&initialDelay=0",
                "quartz:work?trigger.repeatCount=0&trigger.repeatInterval=1"
            })
    @Tag("slow")
    void aForcedStopEndsALongWait(String source) throws Exception {
        locks.context.getShutdownStrategy().setTimeout(1);
        locks.keptByOther("order-0");
        startWork(source, "redlock:order-0?timeout=1h");
        if (source.startsWith("seda:")) {
            locks.template().sendBody(source, 0);
        }
        await().until(() -> inFlight() == 1);

        assertThat(CompletableFuture.runAsync(locks.context::stop)).succeedsWithin(PATIENCE);

        assertThat(locks.journal.entries()).isEmpty();
    }

    /** Mosquitto drops the messages beyond its limit for a subscriber that does not take them. */
    @Test
    @Tag("slow")
    void anMqttSubscriberGoesOnBesideABusyLock(@TempDir Path folder) throws Exception {
        assumeTrue(Mosquitto.binary().isPresent(), "Mosquitto is not installed");
        try (Mosquitto broker = new Mosquitto(folder)) {
            startWork("paho:orders?qos=1&brokerUrl=" + broker.url(), LOCK);
            Lease theirs = locks.keptByOther("order-0");

            for (int order = 0; order < 30; order++) {
                broker.publish("orders", order);
            }

            await().until(() -> locks.journal.count("done") == 29);
            theirs.release();
            await().until(() -> locks.journal.count("done") == 30);
            locks.context.stop();
        }
    }
}
