// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.Synchronization;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each send to a queue makes the queued exchange a user of the sender's lock. */
@Isolated
@Tag("camel-contract")
final class SeveralQueuesIT extends SendingRoutes {

    private static final String NOTE = "seda:note";
    private static final String WORK = "seda:work";

    private final AtomicInteger noted = new AtomicInteger();

    /** The work looks at the lease only after {@link #workMayEnd}, when the sender and its notes have finished. */
    private void startWithQueues(Consumer<RouteBuilder> routes) throws Exception {
        start(r -> {
            routes.accept(r);
            r.from(NOTE).process(exchange -> exchange.getExchangeExtension().addOnCompletion(counter()));
            r.from(WORK).process(exchange -> workMayEnd.await()).to(LOOK);
        });
    }

    private Synchronization counter() {
        return new SynchronizationAdapter() {
            @Override
            public void onDone(Exchange note) {
                noted.incrementAndGet();
            }
        };
    }

    private void assertThatTheWorkIsProtected(int notes, int works) {
        until(() -> noted.get() == notes);
        await().during(Duration.ofMillis(100)).until(sent.get(0)::isValid);
        workMayEnd.countDown();
        assertStory(Collections.nCopies(works, "held").toArray(String[]::new));
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "to",
                "toD",
                "permit",
                "another lock",
                "another thread",
                "slip",
                "template",
                "recipients",
                "parallel recipients",
                "relay",
                "handler",
                "catch",
                "after a loop",
                "cleared"
            })
    void aLaterSendIsProtectedToo(String shape) throws Exception {
        startWithQueues(r -> {
            RouteDefinition route = r.from(START).to(shape.equals("permit") ? step + "&permits=2" : step);
            route.process(this::note);
            switch (shape) {
                case "toD" -> route.toD(NOTE).toD(WORK);
                case "another lock" -> route.to(NOTE, step.replace(name, name + "-other"), WORK);
                case "another thread" -> route.to(NOTE).threads(1).to(WORK);
                case "slip" -> route.routingSlip(r.constant(NOTE + "," + WORK));
                case "template" ->
                    route.process(e ->
                            List.of(NOTE, WORK).forEach(uri -> locks.template().send(uri, e)));
                case "recipients" ->
                    route.recipientList(r.constant(NOTE + "," + WORK)).shareUnitOfWork();
                case "parallel recipients" ->
                    route.recipientList(r.constant(NOTE + "," + WORK))
                            .shareUnitOfWork()
                            .parallelProcessing();
                case "relay" -> route.to("seda:relay");
                case "handler" ->
                    route.errorHandler(r.deadLetterChannel(WORK)).to(NOTE).throwException(new IllegalStateException());
                case "catch" ->
                    route.to(NOTE)
                            .doTry()
                            .throwException(new IllegalStateException())
                            .doCatch(Exception.class)
                            .to(WORK);
                case "after a loop" -> route.loop(1).to(NOTE).end().to(WORK);
                case "cleared" -> route.to(NOTE).removeProperties("*").to(WORK);
                default -> route.to(NOTE, WORK);
            }
            r.from("seda:relay").to(NOTE, WORK);
        });

        call(START);

        assertThatTheWorkIsProtected(1, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"loop", "shared split", "parallel split", "copies"})
    void manySendsAreAllProtected(String shape) throws Exception {
        int sends = 200;
        List<Integer> items = IntStream.range(0, sends).boxed().toList();
        startWithQueues(r -> {
            RouteDefinition route = r.from(START).to(step).process(this::note);
            switch (shape) {
                case "loop" -> route.loop(sends).to(WORK);
                case "shared split" ->
                    route.split(r.constant(items)).shareUnitOfWork().to(WORK);
                case "parallel split" ->
                    route.split(r.constant(items))
                            .shareUnitOfWork()
                            .parallelProcessing()
                            .to(WORK);
                default ->
                    route.process(original -> items.stream()
                            .map(item -> locks.template().asyncSend("direct:copy", original.copy()))
                            .toList()
                            .forEach(copy ->
                                    assertThat(copy.join().getException()).isNull()));
            }
            r.from("direct:copy").to(WORK);
        });

        call(START);

        assertThatTheWorkIsProtected(0, sends);
    }

    @Test
    void aLockFromBeforeALoopProtectsEachRound() throws Exception {
        startWithQueues(r -> r.from(START)
                .loop(1)
                .to(step)
                .process(this::note)
                .loop(3)
                .to(step + "&lockName=" + name + "${exchangeProperty.CamelLoopIndex}", WORK));

        call(START);

        assertThatTheWorkIsProtected(0, 3);
    }

    @Test
    void aReleaseBehindOneQueueLeavesTheLockToTheOther() throws Exception {
        startWithQueues(r -> {
            r.from(START).to(step).process(this::note).to(WORK, "seda:releases");
            r.from("seda:releases").to(release, NOTE);
        });

        call(START);

        assertThatTheWorkIsProtected(1, 1);
    }

    @Test
    void aLaterQueueEntersTheSameLeaseAfterTheFirstOneAndWaitsForNoOther() throws Exception {
        startWithQueues(r -> {
            r.from(START).to(step).process(this::note).to(WORK, "seda:slow", "seda:enters");
            r.from("seda:slow").process(exchange -> until(() -> locks.journal.has("entered")));
            r.from("seda:enters").to(step).process(this::note).process(locks.journal.step("entered"));
        });

        call(START);
        await().during(Duration.ofMillis(200))
                .until(() -> locks.journal.entries().isEmpty());
        workMayEnd.countDown();

        assertStory("held", "entered");
        assertThat(sent).containsExactly(sent.get(0), sent.get(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"part", "enrich", "new exchange", "manual", "minHold", "consumers"})
    void aLaterQueueGetsALeaseOfItsOwnOnlyForOptionsThatNeedOne(String shape) throws Exception {
        String queue = "seda:asks?multipleConsumers=" + shape.equals("consumers");
        startWithQueues(r -> {
            r.from(START).to(step).process(this::note).to(NOTE, queue);
            r.from("direct:asks").to(step).process(this::note);
            RouteDefinition route = r.from(queue);
            switch (shape) {
                case "part" -> route.split(r.constant("1")).to("direct:asks");
                case "enrich" -> route.enrich("direct:asks");
                case "new exchange" -> route.process(exchange -> call("direct:asks"));
                case "manual" ->
                    route.to(step + "&scope=manual").process(this::note).to(release);
                case "minHold" -> route.to(step + "&minHold=100ms").process(this::note);
                default -> route.to("direct:asks");
            }
        });

        call(START);

        until(() -> sent.size() == 2);
        assertThat(Set.copyOf(sent)).hasSize(shape.equals("manual") || shape.equals("minHold") ? 2 : 1);
        assertStory();
    }

    @Test
    void onePermitAdmitsOnlyOneOfItsQueuedExchanges() throws Exception {
        String permit = step + "&permits=2";
        startWithQueues(r -> {
            r.from(START).to(permit).process(this::note).loop(6).to("seda:many");
            r.from("seda:many?concurrentConsumers=6").to(permit).process(locks.journal.workUntil(workMayEnd, "work"));
        });

        call(START);

        await().during(Duration.ofMillis(300)).until(() -> locks.journal.count("work begins") == 2);
        workMayEnd.countDown();
        until(() -> locks.journal.count("work begins") == 6 && engine().leases() == 0);
    }

    @Test
    void aFullSecondQueueDoesNotKeepTheLock() throws Exception {
        String full = "seda:full?size=1";
        startWithQueues(r -> r.from(START).to(step).process(this::note).to(NOTE, full));
        call(full);

        assertThat(locks.template().send(START, exchange -> {}).getException()).hasMessageContaining("full");

        assertStory();
    }

    @Test
    void aFailureAfterAnAcceptedSendLeavesTheLockToTheQueue() throws Exception {
        startWithQueues(r -> {
            r.from(START).to(step).process(this::note).process(exchange -> {
                locks.template().send("seda:late", exchange);
                throw new IllegalStateException("on purpose");
            });
            r.from("seda:late").routeId("late").autoStartup(false).to(WORK);
        });

        assertThat(locks.template().send(START, exchange -> {}).getException()).hasMessage("on purpose");
        locks.context.getRouteController().startRoute("late");

        assertThatTheWorkIsProtected(0, 1);
    }

    @Test
    void aTapKeepsNoLockAndTheLogCallsThatHarmlessForANote() throws Exception {
        startWithQueues(r -> r.from(START).to(step).process(this::note).wireTap(WORK));

        call(START);
        assertStory();
        workMayEnd.countDown();

        assertStory("free");
        assertThat(warnings()).singleElement().asString().contains("harmless for a note");
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "enrich", "recipients"})
    void aCopyEntersTheLockThatAnUnseenCopyHasSent(String shape) throws Exception {
        startWithQueues(r -> {
            RouteDefinition route = r.from(START);
            switch (shape) {
                case "failover" -> route.loadBalance().failover().to("direct:fails", "direct:sends");
                case "enrich" ->
                    route.enrich("direct:sends", (own, other) -> own, false, true)
                            .to("direct:sends");
                default ->
                    route.recipientList(r.constant("direct:sends,direct:sends")).shareUnitOfWork();
            }
            r.from("direct:sends").to(step).process(this::note).to(ExchangePattern.InOnly, NOTE);
            r.from("direct:fails")
                    .errorHandler(r.noErrorHandler())
                    .to("direct:sends")
                    .throwException(new IOException());
        });

        call(START);

        assertThat(sent).hasSize(2);
        assertStory();
    }
}
