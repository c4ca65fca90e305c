// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.component.RedlockConstants.OVERRIDE_RESOURCE;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.component.fixture.LockContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A stop lets a waiting item finish for as long as it can, and otherwise leaves time for its handler. The lengthy tests
 * last for the default timeout, because any other counts as chosen.
 */
@Tag("slow")
@Tag("camel-contract")
final class StopAmidWaitIT extends LeavingLeader {

    @RegisterExtension
    static final JmsBroker BROKER = new JmsBroker();

    private static final String BUSY = "redlock:busy";

    @ParameterizedTest
    @ValueSource(strings = {"stop", "stopRoute"})
    void aBacklogThatGetsItsLockLateInTheStopIsDone(String how) throws Exception {
        startBehindBusyLock(12, r -> work(withDeadLetters(r, "seda:in")));
        send("seda:in", 5);

        CompletableFuture<Void> stop = beginToEnd(how);
        pass(7);
        freeLock();

        assertEndsInTime(stop, "done", 5);
    }

    @Test
    void anItemIsDoneIfAnOutageEndsLateInTheStop() throws Exception {
        startBehindBusyLock(16, r -> work(withDeadLetters(r, "seda:in")));
        freeLock();
        nodes.get(0).freeze();
        send("seda:in", 1);

        CompletableFuture<Void> stop = beginToEnd("stopRoute");
        pass(9);
        nodes.get(0).thaw();

        assertEndsInTime(stop, "done", 1);
    }

    @Tag("lengthy")
    @Test
    void anItemReachesItsHandlerIfAnOutageOutlastsTheStop() throws Exception {
        startBehindBusyLock(20, r -> work(withDeadLetters(r, "seda:in")));
        nodes.get(0).freeze();
        send("seda:in", 1);

        end("stopRoute");
        nodes.get(0).thaw();

        assertThat(journal.entries()).containsExactly("stored");
    }

    @Test
    void aRouteKeepsItsThreadAgainAfterASuspension() throws Exception {
        startBehindBusyLock(
                5,
                r -> r.from("seda:in")
                        .routeId("work")
                        .to(BUSY)
                        .process(any -> journal.write(Thread.currentThread().getName())));
        end("suspendRoute");
        a.context.getRouteController().resumeRoute("work");
        send("seda:in", 3);

        pass(1);
        freeLock();

        await().until(() -> journal.entries().size() == 3);
        assertThat(journal.entries()).allMatch(thread -> thread.contains("seda://in"));
    }

    /** {@code master:} interrupts the threads of the queue when the term ends. */
    @Test
    void anItemThatWaitsBetweenTwoTermsIsDoneInTheSecond() throws Exception {
        a.withShortTtl();
        startBehindBusyLock(45, r -> work(r.from("master:orders:seda:in").routeId("work")));
        await().until(() -> a.consumes("work"));
        send("seda:in", 1);

        new RedlockAdmin(a.context, null, "test").abandon("orders");
        await().pollInterval(Duration.ofMillis(10)).until(() -> !a.consumes("work"));
        await().until(() -> a.consumes("work"));
        freeLock();

        await().until(() -> running() == 0);
        assertThat(journal.entries()).containsExactly("done");
    }

    @Tag("lengthy")
    @ParameterizedTest
    @CsvSource({
        "stop, channel",
        "stopRoute, clause",
        "stopRoute, caller",
        "stopRoute, called",
        "suspend, channel",
        "suspendRoute, channel"
    })
    void aBacklogReachesItsHandlerAtTheUsualTimeout(String how, String handler) throws Exception {
        startBehindBusyLock(45, r -> withHandler(r, handler));
        send("seda:in", 3);

        assertEndsInTime(beginToEnd(how), "stored", 3);
    }

    /** Its transaction has been committed, so the broker does not deliver it again. */
    @Tag("lengthy")
    @Test
    void aCopyReachesItsHandlerAtTheUsualTimeout() throws Exception {
        a.context.addComponent("jms", BROKER.component());
        startBehindBusyLock(45, r -> {
            r.from("jms:tapped?transacted=true").wireTap("direct:lock");
            work(withDeadLetters(r, "direct:lock"));
        });
        send("jms:tapped", 1);

        assertEndsInTime(beginToEnd("stop"), "stored", 1);
    }

    /** The second item begins to wait too late for its usual timeout. */
    @Tag("lengthy")
    @Test
    void anItemThatWasQueuedBehindLongWorkReachesItsHandler() throws Exception {
        startBehindBusyLock(45, r -> withDeadLetters(r, "seda:in").to(BUSY).process(any -> hang()));
        freeLock();
        send("seda:in", 1);
        await().until(() -> nodes.get(0).get(BUSY).isPresent());
        nodes.get(0).command("SET", "redlock:second", "of another member");
        a.context.createProducerTemplate().sendBodyAndHeader("seda:in", 1, OVERRIDE_RESOURCE, "second");

        CompletableFuture<Void> stop = beginToEnd("stop");
        pass(20);
        workMayEnd.countDown();

        assertEndsInTime(stop, "stored", 1);
    }

    @Tag("lengthy")
    @ParameterizedTest
    @ValueSource(strings = {"none", "log", "other exception", "out of reach"})
    void anItemThatNoHandlerWouldStoreOutwaitsItsUsualTimeout(String handler) throws Exception {
        startBehindBusyLock(45, r -> withHandler(r, handler));
        send("seda:in", 1);

        CompletableFuture<Void> stop = beginToEnd("stopRoute");
        pass(33);
        freeLock();

        assertEndsInTime(stop, "done", 1);
    }

    private void withHandler(RouteBuilder r, String handler) {
        RouteDefinition source = r.from("seda:in").routeId("work");
        switch (handler) {
            case "channel" -> work(source.errorHandler(r.deadLetterChannel("direct:store")));
            case "log" -> work(source.errorHandler(r.deadLetterChannel("log:dead")));
            case "clause", "other exception" -> {
                source.onException(handler.equals("clause") ? Exception.class : ArithmeticException.class)
                        .to("direct:store");
                work(source);
            }
            case "caller" -> {
                source.doTry().to("direct:lock").doCatch(Exception.class).to("direct:store");
                work(r.from("direct:lock"));
            }
            case "called" -> {
                source.toD("direct:${header.none}lock");
                work(r.from("direct:lock").errorHandler(r.deadLetterChannel("direct:store")));
            }
            case "out of reach" -> { // the default handler of the called route has the last word
                source.errorHandler(r.deadLetterChannel("direct:store")).to("direct:lock");
                work(r.from("direct:lock"));
            }
            default -> work(source);
        }
    }

    private static RouteDefinition withDeadLetters(RouteBuilder r, String source) {
        return r.from(source).routeId("work").errorHandler(r.deadLetterChannel("direct:store"));
    }

    private void work(RouteDefinition route) {
        route.to(BUSY).process(journal.step("done"));
    }

    private void startBehindBusyLock(int shutdownSeconds, LambdaRouteBuilder routes) throws Exception {
        nodes.get(0).command("SET", BUSY, "of another member");
        a.context.getShutdownStrategy().setTimeout(shutdownSeconds);
        a.addService();
        start(r -> {
            r.from("direct:store").process(journal.step("stored"));
            routes.accept(r);
        });
        LockContext.awaitAllNodes(a.service.redlock());
    }

    private void send(String uri, int items) {
        IntStream.range(0, items)
                .forEach(item -> a.context.createProducerTemplate().sendBody(uri, "item " + item));
        await().until(() -> running() > 0);
    }

    private int running() {
        return a.context.getInflightRepository().size("work");
    }

    private void freeLock() {
        nodes.get(0).command("DEL", BUSY);
    }

    private static void pass(int seconds) {
        await().pollDelay(Duration.ofSeconds(seconds)).until(() -> true);
    }

    private void assertEndsInTime(CompletableFuture<Void> stop, String outcome, int items) {
        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(journal.entries()).hasSize(items).containsOnly(outcome);
        assertThat(a.context.getShutdownStrategy().isTimeoutOccurred()).isFalse();
    }
}
