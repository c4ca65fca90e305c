// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockPolicy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A sender that asks for its own lock keeps it, and enters after its queued exchanges. Nobody else gets in between, so
 * what it has read before the send is still true.
 */
@Isolated
@Tag("camel-contract")
final class SenderKeepsLockIT extends SendingRoutes {

    private static final String ASK = "direct:ask";

    @ParameterizedTest
    @ValueSource(strings = {"step", "policy", "use", "part", "new exchange", "same step"})
    void itEntersItsLeaseOnceItsQueueHasFinished(String way) throws Exception {
        start(r -> {
            r.from(START).to("direct:lock", SHIP, ASK);
            r.from("direct:lock").to(step);
            addAsking(r, way);
        });
        CompletableFuture<?> sender = CompletableFuture.runAsync(() -> call(START));
        until(() -> sent.size() == 1);
        await().during(Duration.ofMillis(300))
                .until(() -> locks.journal.entries().isEmpty());

        workMayEnd.countDown();

        sender.get();
        assertStory("held");
    }

    private void addAsking(RouteBuilder r, String way) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name);
        r.from("direct:save").to(step, LOOK);
        RouteDefinition route = r.from(ASK);
        switch (way) {
            case "step" -> route.to(step, LOOK);
            case "policy" -> route.policy(policy).to(LOOK);
            case "use" -> route.process(inJava(any -> look()));
            case "part" -> route.multicast().parallelProcessing().to("direct:save");
            case "new exchange" -> route.process(any -> call("direct:save"));
            default -> route.to("direct:lock", LOOK);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct:save", "direct:bean"})
    void theQueuedExchangesEnterFirst(String saving) throws Exception {
        start(r -> {
            r.from(START).to(step).process(this::note).to("seda:relay", "seda:enters", saving, LOOK);
            r.from("seda:relay").to("seda:enters");
            r.from("seda:enters?concurrentConsumers=2").to(saving);
            r.from("direct:save").to(step).process(work());
            r.from("direct:bean").process(inJava(work()));
        });

        call(START);

        assertStory("in", "out", "in", "out", "in", "out", "held");
    }

    /** The deposits share one lease, and each has a queued exchange that enters it too. */
    @ParameterizedTest
    @ValueSource(strings = {"later sends", "parallel parts"})
    void noOtherUserEntersWhileItWaits(String deposits) throws Exception {
        start(r -> {
            RouteDefinition route = r.from(START).to(step).process(this::note);
            if (deposits.equals("later sends")) {
                route.loop(3).to("seda:deposit");
            } else {
                route.to("seda:note")
                        .split(r.constant("1,2,3"))
                        .parallelProcessing()
                        .to("direct:deposit");
            }
            r.from("seda:note").delay(50).syncDelayed().log("noted");
            r.from("seda:deposit?concurrentConsumers=3").to("direct:deposit");
            r.from("direct:deposit")
                    .to(step)
                    .process(locks.journal.step("read"))
                    .to("seda:note", "seda:enters", step)
                    .process(locks.journal.step("write"));
            r.from("seda:enters").to(step).process(locks.journal.step("queue"));
        });

        call(START);

        assertStory("read queue write ".repeat(3).split(" "));
    }

    @Test
    void aPollKeepsTheLockAndLetsTheQueueEnterForTheReply() throws Exception {
        start(r -> {
            r.from(START)
                    .to(step)
                    .process(this::note)
                    .to("seda:asks")
                    .pollEnrich("seda:replies", 30_000, (own, reply) -> own)
                    .to(step, LOOK);
            r.from("seda:asks").process(inJava(locks.journal.step("answered"))).process(any -> call("seda:replies"));
        });

        call(START);

        assertStory("answered", "held");
    }

    /** Nothing else could end this poll, whose reply needs the lock in an exchange that cannot enter it. */
    @Test
    void aPollWithoutATimeOutLeavesTheLock() throws Exception {
        start(r -> {
            r.from(START)
                    .to(step)
                    .process(this::note)
                    .to("seda:asks")
                    .pollEnrich("seda:replies", (own, reply) -> own)
                    .to(LOOK);
            r.from("seda:asks").wireTap("direct:answer");
            r.from("direct:answer").to(step).process(any -> call("seda:replies"));
        });

        call(START);

        assertStory("free");
    }

    @Test
    void aSecondCallOfOneLockStepLeavesNoOtherLock() throws Exception {
        start(r -> {
            r.from(START)
                    .setHeader("account", r.constant(name + "-from"))
                    .to("direct:open")
                    .setHeader("account", r.constant(name + "-to"))
                    .to("direct:open", LOOK);
            r.from("direct:open").to(step + "&lockName=${header.account}", AUDIT);
        });

        call(START);

        assertStory("held");
    }

    @Test
    void aRequestThatNeedsANewLeaseCostsNoLock() throws Exception {
        start(r -> r.from(START)
                .to(step, AUDIT)
                .process(any -> assertThat(engine().tryAcquire(name)).isEmpty())
                .doTry()
                .to("redlock:" + name + ",other?separator=,")
                .doCatch(IllegalArgumentException.class)
                .process(locks.journal.step("refused"))
                .end()
                .to(LOOK));

        call(START);

        assertStory("refused", "held");
    }

    private Processor work() {
        return exchange -> {
            locks.journal.write("in");
            await().pollDelay(Duration.ofMillis(50)).until(() -> true);
            locks.journal.write("out");
        };
    }

    private Processor inJava(Processor work) {
        return exchange -> engine().use(engine().request(name), (lease, signal) -> {
            work.process(exchange);
            return true;
        });
    }
}
