// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.core.LeaseLostException;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.Exchange;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the lease of a step lasts for an exchange that has sent it to a queue. */
@Isolated
@Tag("camel-contract")
final class SenderShareIT extends SendingRoutes {

    @ParameterizedTest
    @ValueSource(strings = {"step", "permit", "enrich", "block", "transacted", "onCompletion", "relay", "parts"})
    void theLeaseOutlastsTheQueueUntilTheSenderEnds(String shape) throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource(name);
        start(r -> {
            RouteDefinition route = r.from(START);
            switch (shape) {
                case "permit" -> route.to(step + "&permits=2", AUDIT, LOOK);
                case "enrich" -> route.enrich(step).to(AUDIT, LOOK);
                case "block" -> route.to(step, "direct:block", LOOK);
                case "transacted" -> route.transacted("required").to(step, AUDIT, LOOK);
                case "onCompletion" ->
                    route.onCompletion().to(step, AUDIT, LOOK).end().log("done");
                case "relay" -> route.to(step, "seda:relay");
                case "parts" -> route.to(step, "direct:parts", LOOK);
                default -> route.to(step, AUDIT, LOOK);
            }
            r.from("direct:block").policy(policy).to(AUDIT);
            r.from("direct:parts")
                    .process(this::note)
                    .to("seda:audit")
                    .split(r.constant("a,b"), ",")
                    .shareUnitOfWork()
                    .to(step + "&lockName=" + name + "${body}", AUDIT);
            r.from("seda:relay").process(exchange -> workMayEnd.await()).to(AUDIT, LOOK);
        });

        call(START);
        workMayEnd.countDown();

        assertStory("held");
        assertThat(warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true,true,held", "true,false,held", "false,true,free", "false,false,free"})
    void theShareLastsUntilTheCommit(boolean untilCommit, boolean isQueueFirst, String expected) throws Exception {
        start(r -> r.from(START).to(step + "&holdUntilCommit=" + untilCommit, isQueueFirst ? AUDIT : SHIP));

        inTransaction(() -> {
            call(START);
            finishQueue();
            look();
        });

        assertStory(expected);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void theShareOfACopyThatOutlivesItsOriginalEndsWithItsRoute() throws Exception {
        start(r -> {
            r.from(START).process(original -> original.setProperty("copy", original.copy()));
            r.from("direct:work").to(step, AUDIT, LOOK);
        });

        locks.template().send("direct:work", call(START).getProperty("copy", Exchange.class));

        assertStory("held");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theShareOfACopyDoesNotWaitForItsOriginal(boolean originalHasLock) throws Exception {
        start(r -> {
            r.from(START)
                    .to(originalHasLock ? step + "&lockName=other" + name : "log:start")
                    .process(original -> locks.template().send("direct:work", original.copy()))
                    .to(LOOK);
            r.from("direct:work").to(step, AUDIT, LOOK);
        });

        call(START);

        assertStory("held", "free");
    }

    @Test
    void theCommitLeavesTheLeaseToTheQueue() throws Exception {
        start(r -> r.from(START).to(step, SHIP));

        inTransaction(() -> call(START));
        look();
        finishQueue();

        assertStory("held");
    }

    @Test
    void laterCallsOfTheTransactionReenterOnceTheQueueHasFinished() throws Exception {
        start(r -> r.from(START).to(step, AUDIT));

        inTransaction(() -> {
            for (int deposit = 0; deposit < 3; deposit++) {
                call(START);
                look();
            }
        });

        assertStory("held", "held", "held");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aReleaseInTheSenderEndsOnlyItsShare() throws Exception {
        start(r -> r.from(START)
                .to(step, SHIP, release, LOOK)
                .process(this::result)
                .process(e -> finishQueue())
                .to(LOOK));

        call(START);

        assertStory("held", "STILL_HELD", "free");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void theOuterReleaseOfTheLastShareFreesTheLock() throws Exception {
        start(r -> r.from(START)
                .to(step, step, AUDIT)
                .loop(2)
                .to(release)
                .process(this::result)
                .to(LOOK));

        call(START);

        assertStory("STILL_HELD", "held", "RELEASED", "free");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aReleaseInTheSenderWaitsForItsCommit() throws Exception {
        start(r -> r.from(START).to(step, AUDIT, release).process(this::result));

        inTransaction(() -> {
            call(START);
            look();
        });

        assertStory("PUT_OFF", "held");
    }

    @Test
    void aReleaseInTheSenderLetsInTheWorkBehindTheQueue() throws Exception {
        start(r -> {
            r.from(START)
                    .to(step)
                    .process(this::note)
                    .to("seda:asks", release)
                    .process(e -> until(() -> locks.journal.has("held")));
            r.from("seda:asks").to(step, LOOK);
        });

        call(START);

        assertStory("held");
    }

    @ParameterizedTest
    @ValueSource(strings = {"release", "handover"})
    void theQueueStillEndsTheLeaseForEverybody(String operation) throws Exception {
        start(r -> {
            r.from(START)
                    .to(step)
                    .process(this::note)
                    .to("seda:ends")
                    .process(exchange -> until(() -> locks.journal.has("free")))
                    .to(release)
                    .process(this::result);
            r.from("seda:ends").to(step + "&operation=" + operation, LOOK);
        });

        call(START);

        assertStory("free", "ALREADY_RELEASED");
    }

    @Test
    void maxHoldEndsTheShareWithAWarningAndTheSenderGoesOn() throws Exception {
        start(r -> r.from(START)
                .to(step + "&ttl=2s&maxHold=2s", AUDIT)
                .process(exchange -> until(() -> !sent.get(0).isValid()))
                .to(LOOK, release));

        call(START);

        assertStory("free");
        until(() -> !warnings().isEmpty());
        assertThat(warnings()).singleElement().asString().contains("has reached maxHold");
    }

    @Test
    void anyOtherLossFailsTheSender() throws Exception {
        start(r -> r.from(START)
                .to(step, AUDIT)
                .process(exchange -> locks.lose(sent.get(0)))
                .to(LOOK));

        assertThat(locks.send(START).getException()).isInstanceOf(LeaseLostException.class);

        assertStory();
    }

    @Test
    void aLossDoesNotConcernASenderThatHasReleased() throws Exception {
        start(r -> r.from(START)
                .to(step, SHIP, release)
                .process(exchange -> locks.lose(sent.get(0)))
                .to(LOOK));

        call(START);

        assertStory("free");
    }

    @Test
    void aSenderThatIsWokenByForceLeavesTheLeaseToExpire() throws Exception {
        Exception woken = new RejectedExecutionException("Interrupted while waiting for asynchronous callback");
        start(r -> r.from(START).to(step, AUDIT).throwException(woken));

        locks.send(START);

        assertStory();
        assertThat(engine().tryAcquire(name)).isEmpty();
    }

    private void result(Exchange exchange) {
        locks.journal.write(exchange.getMessage().getHeader(RedlockConstants.RELEASE, String.class));
    }
}
