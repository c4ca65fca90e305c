// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.internal.exchange.work.CarriedState;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender that asks for a lock does not wait for itself, and leaves its own only in the next round. */
@Isolated
@Tag("camel-contract")
final class SenderAsksAgainIT extends SendingRoutes {

    private static final String ASK = "direct:ask";

    private final String other = name + "-other";

    @ParameterizedTest
    @ValueSource(strings = {"step", "try", "policy", "use", "part", "request", "new exchange"})
    void aSenderThatAsksAgainGetsTheLock(String way) throws Exception {
        start(r -> {
            r.from(START).to(step, AUDIT, ASK, LOOK);
            addAsking(r, way, name);
        });

        call(START);

        assertStory("held");
        assertThat(log.text()).doesNotContain("waits for its own lock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acquire", "Java's try"})
    void aSenderThatReleasesGetsANewLeaseInJava(String way) throws Exception {
        start(r -> {
            r.from(START).to(step, AUDIT, release, ASK, LOOK);
            addAsking(r, way, name);
        });

        call(START);

        assertStory("free");
    }

    @ParameterizedTest
    @ValueSource(strings = {"permit", "Java's permit"})
    void aSenderLeavesAPermitForANewOne(String way) throws Exception {
        start(r -> {
            r.from(START).to(step + "&permits=2", AUDIT, ASK, LOOK);
            addAsking(r, way, name);
        });

        call(START);

        assertStory("free");
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "use", "acquire"})
    void theCompletionOfACalledRouteGetsTheLockOfItsSender(String way) throws Exception {
        start(r -> {
            r.from(START).to(step, AUDIT, "direct:confirm", LOOK);
            r.from("direct:confirm").onCompletion().to(ASK, LOOK).end().log("confirmed");
            addAsking(r, way, name);
        });

        call(START);

        assertThat(locks.journal.entries()).containsExactly("held", "free");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void theCompletionOfAQueuedSenderGetsTheLockThatTheNextQueueEnters() throws Exception {
        start(r -> {
            r.from(START).to(step, "seda:first");
            r.from("seda:first").to("seda:second", "direct:confirm");
            r.from("seda:second").to(step).process(locks.journal.step("entered"));
            r.from("direct:confirm")
                    .onCompletion()
                    .to(step)
                    .process(locks.journal.step("closed"))
                    .end()
                    .log("confirmed");
        });

        call(START);

        assertStory("entered", "closed");
    }

    @Test
    void aParallelCompletionCostsItsRunningSenderNoShare() throws Exception {
        start(r -> {
            r.from(START)
                    .to(step, AUDIT, "direct:confirm")
                    .process(exchange -> until(() -> locks.journal.has("asked")))
                    .to(LOOK);
            r.from("direct:confirm")
                    .onCompletion()
                    .modeBeforeConsumer()
                    .parallelProcessing()
                    .to("redlock:" + name + "?timeout=20ms&failIfNotAcquired=false")
                    .process(locks.journal.step("asked"))
                    .end()
                    .log("confirmed");
        });

        call(START);

        assertStory("asked", "held");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "step",
                "synchronous",
                "permit",
                "policy",
                "use",
                "acquire",
                "Java's permit",
                "part",
                "new exchange"
            })
    void aSenderKeepsItsShareWhileItWaitsForAnotherLock(String way) throws Exception {
        start(r -> {
            r.from(START).to(step, AUDIT, ASK, LOOK, release);
            addAsking(r, way, other);
        });
        contend(() -> call(START));

        assertStory("held");
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "use"})
    void aSendersTransactionKeepsItsShareWhileItWaitsForAnotherLock(String way) throws Exception {
        start(r -> {
            r.from(START).to(step, AUDIT);
            addAsking(r, way, other);
        });
        contend(() -> inTransaction(() -> List.of(START, ASK, LOOK).forEach(this::call)));

        assertStory("held");
    }

    /** Holds the other lock and its permits until the sender waits for them. */
    private void contend(Runnable sender) throws Exception {

        CompletableFuture<?> sending;
        try (Lease taken = engine().acquire(
                        engine().request(other, other + "#2").timeout(PATIENCE).autoExtend(true))
                .orElseThrow()) {
            sending = CompletableFuture.runAsync(sender);
            until(() -> engine().waiters() > 0);
            assertThat(taken.isValid()).isTrue();
        }
        sending.get();
    }

    /** No sender can yield to its queue while it waits for a thread, so the manual advises a release step. */
    @ParameterizedTest
    @ValueSource(strings = {"direct:pool", "seda:worker?waitForTaskToComplete=Always"})
    void sendersThatReleaseCanAskAgainOnOneSharedThread(String worker) throws Exception {
        start(r -> {
            r.from(START).to(step, "seda:note", release, worker);
            r.from("seda:note").setBody(r.constant("noted"));
            r.from("direct:pool").threads(1, 1).to(ASK);
            r.from("seda:worker").to(ASK);
            addAsking(r, "use", name);
        });

        List<CompletableFuture<Exchange>> senders = IntStream.range(0, 6)
                .mapToObj(sender -> locks.template().asyncSend(START, exchange -> {}))
                .toList();

        assertThat(senders)
                .allSatisfy(sender -> assertThat(sender.get().getException()).isNull());
    }

    @Test
    void aSenderKeepsItsShareWhileItWaitsForAKey() throws Exception {
        start(r -> r.from(START)
                .to(step, AUDIT)
                .idempotentConsumer(r.constant(name), new RedlockIdempotentRepository("orders"))
                .to(LOOK));
        Once.Claim taken = new Once(engine(), "orders").begin(name).orElseThrow();

        CompletableFuture<?> sender = CompletableFuture.runAsync(() -> call(START));
        until(() -> engine().waiters() > 0 && !sent.isEmpty());
        await().during(Duration.ofMillis(1_200)).until(sent.get(0)::isValid);
        taken.close();

        sender.get();
        assertStory("held");
    }

    @Test
    void aTransactionThatAsksAgainWaitsForTheQueueAndGetsTheSameLease() throws Exception {
        start(r -> r.from(START).to(step, SHIP));

        CompletableFuture<?> service = CompletableFuture.runAsync(
                () -> inTransaction(() -> List.of(START, START).forEach(this::call)));
        await().during(Duration.ofMillis(300)).until(() -> sent.size() == 1);
        workMayEnd.countDown();

        service.get();
        assertThat(sent).hasSize(2).containsOnly(sent.get(0));
        assertStory();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void anAttemptThatCannotSucceedCostsNoShare() throws Exception {
        String attempt = "?operation=tryAcquire&failIfNotAcquired=false";
        start(r -> r.from(START)
                .to(step, SHIP, "redlock:" + name + attempt, "redlock:" + other + attempt)
                .process(e -> finishQueue())
                .to(LOOK));
        locks.heldByOther(other);

        call(START);

        assertStory("held");
    }

    @Test
    void aCopyThatNobodyAwaitsCostsNoShare() throws Exception {
        start(r -> {
            r.from(START)
                    .to(step, AUDIT)
                    .wireTap(ASK)
                    .end()
                    .to("seda:copy")
                    .process(exchange -> until(() -> locks.journal.count("asked") == 2))
                    .to(LOOK);
            r.from("seda:copy").to(ASK);
            r.from(ASK)
                    .to("redlock:" + name + "?timeout=20ms&failIfNotAcquired=false")
                    .process(locks.journal.step("asked"));
        });

        call(START);

        assertStory("asked", "asked", "held");
    }

    @ParameterizedTest
    @ValueSource(strings = {"loop", "loop with copies", "split", "shared split", "parallel split", "shared recipients"})
    void roundsHoldOneLeaseAtATime(String shape) throws Exception {
        start(r -> {
            addRounds(r, shape);
            r.from("direct:round")
                    .setHeader("item", () -> name + sent.size() / 2)
                    .to(step + "&synchronous=true&lockName=${header.item}", AUDIT)
                    .process(exchange -> {
                        assertThat(sent).filteredOn(Lease::isValid).containsExactly(sent.getLast());
                        assertThat(CarriedState.holdersOf(exchange)).isLessThan(4);
                    });
        });

        call(START);

        assertThat(sent).hasSize(8);
        assertStory();
        assertThat(warnings()).isEmpty();
    }

    /** Camel shows no rounds here, so they count as calls until there are many. */
    @ParameterizedTest
    @ValueSource(strings = {"slip", "Java's loop"})
    void hiddenRoundsHoldFewLeasesAtATime(String shape) throws Exception {
        start(r -> {
            RouteDefinition route = r.from(START);
            if (shape.equals("slip")) {
                route.routingSlip(r.constant("direct:round,".repeat(29) + "direct:round"));
            } else {
                route.process(e ->
                        IntStream.range(0, 30).forEach(round -> locks.template().send("direct:round", e)));
            }
            r.from("direct:round")
                    .setHeader("item", () -> name + sent.size())
                    .to(step + "&lockName=${header.item}", AUDIT)
                    .process(exchange ->
                            assertThat(sent).filteredOn(Lease::isValid).hasSizeBetween(1, 10));
        });

        call(START);

        assertThat(sent).hasSize(30);
        assertStory();
    }

    private void addRounds(RouteBuilder r, String shape) {
        RouteDefinition route = r.from(START).setBody(r.constant("direct:round,".repeat(7) + "direct:round"));
        switch (shape) {
            case "loop" -> route.loop(8).to("direct:round");
            case "loop with copies" -> route.loop(8).copy().to("direct:round");
            case "split" -> route.split(r.body()).to("direct:round");
            case "shared split" -> route.split(r.body()).shareUnitOfWork().to("direct:round");
            case "parallel split" ->
                route.split(r.body())
                        .shareUnitOfWork()
                        .executorService(
                                locks.context.getExecutorServiceManager().newSingleThreadExecutor(this, "parts"))
                        .to("direct:round");
            default -> route.recipientList(r.body()).shareUnitOfWork();
        }
    }

    private void addAsking(RouteBuilder r, String way, String wanted) {
        String lock = step.replace(name, wanted);
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(wanted);
        r.from("direct:lock").to(lock);
        r.from("seda:lock").to(lock);
        RouteDefinition route = r.from(ASK);
        switch (way) {
            case "step" -> route.to(lock);
            case "synchronous" -> route.to(lock + "&synchronous=true");
            case "permit" -> route.to(lock + "&permits=2");
            case "try" -> route.to("redlock:" + wanted + "?operation=tryAcquire");
            case "policy" -> route.policy(policy).process(exchange -> {});
            case "part" -> route.multicast().parallelProcessing().to("direct:lock");
            case "request" -> route.to("seda:lock?waitForTaskToComplete=Always");
            case "new exchange" -> route.process(exchange -> call("direct:lock"));
            default -> route.process(exchange -> askInJava(way, wanted));
        }
    }

    private void askInJava(String way, String wanted) throws Exception {
        LeaseRequest request = engine().request(wanted).timeout(PATIENCE.dividedBy(2));
        switch (way) {
            case "use" -> engine().use(request, (lease, signal) -> true);
            case "acquire" -> engine().acquire(request).orElseThrow().close();
            case "Java's try" -> engine().tryAcquire(wanted).orElseThrow().close();
            default -> new Permits(engine(), 2).acquire(request).orElseThrow().close();
        }
    }
}
