// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.Internals.engineOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.junit.jupiter.api.Test;

/** The repository under {@code idempotentConsumer} and its options, while Redis is well. */
final class IdempotentConsumerIT extends TwoOnceMembers {

    static IdempotentConsumerDefinition once(RouteBuilder r) {
        return r.from("direct:in").idempotentConsumer(r.body()).idempotentRepository("once");
    }

    @Test
    void aPartThatHasClearedItsPropertiesDoesNotWaitForTheKeyOfItsParent() throws Exception {
        a.once.setTimeout(5_000L);
        a.start(r -> once(r).removeProperties("*")
                .removeHeaders("*")
                .process(journal.step("whole"))
                .split(r.body().tokenize(","))
                .removeProperties("*")
                .idempotentConsumer(r.body(), a.once)
                .process(journal.step("part")));

        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.entries()).containsExactly("whole");
        awaitNoLeases();
        assertThat(a.once.contains("7")).isTrue();
    }

    @Test
    void membersThatRaceForTheSameKeysRunEachOnce() throws Exception {
        startBoth(r ->
                once(r).process(exchange -> journal.write(exchange.getMessage().getBody(String.class))));
        List<String> keys = IntStream.range(0, 100).mapToObj(String::valueOf).toList();

        for (String key : keys) {
            CompletableFuture<Exchange> first = a.sendAsync(key);
            assertThat(b.send(key).getException()).isNull();
            assertThat(first.get().getException()).isNull();
        }

        assertThat(journal.entries()).isEqualTo(keys);
        assertThat(duplicates(a) + duplicates(b)).isEqualTo(keys.size());
        awaitNoLeases();
    }

    private static long duplicates(OnceMember member) {
        return engineOf(member.component()).counters().get(Event.DUPLICATE, "orders");
    }

    @Test
    void aDuplicateWaitsAndRunsIfTheFirstAttemptFails() throws Exception {
        a.start(r -> once(r).process(journal.workUntil(workMayEnd, "a")).throwException(new IOException("broken")));
        b.start(r -> once(r).process(journal.step("b")));
        CompletableFuture<Exchange> first = a.sendAsync("7");
        soon().until(() -> journal.has("a begins"));
        CompletableFuture<Exchange> second = b.sendAsync("7");
        soon().until(() -> b.component().redlock().waiters() == 1);

        workMayEnd.countDown();

        assertThat(second.get().getException()).isNull();
        assertThat(journal.entries()).containsExactly("a begins", "a ends", "b");
        assertThat(token(second.get())).isGreaterThan(token(first.get()));
    }

    static long token(Exchange exchange) {
        return exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN, Long.class);
    }

    @Test
    void aDuplicateFailsAfterTheTimeoutInsteadOfBeingDropped() throws Exception {
        b.once.setTimeout(200L);
        startBoth(r -> once(r).process(journal.workUntil(workMayEnd, "work")));
        CompletableFuture<Exchange> first = a.sendAsync("7");
        soon().until(() -> journal.has("work begins"));

        assertThat(b.send("7").getException())
                .hasCauseInstanceOf(TimeoutException.class)
                .hasMessageContainingAll("orders:7", "still in progress after 200 ms", "timeout");
        assertThat(first).isNotDone();
    }

    @Test
    void aFailingDuplicateLeavesTheMark() throws Exception {
        a.start(r -> once(r).skipDuplicate(false)
                .filter(r.exchangeProperty(Exchange.DUPLICATE_MESSAGE))
                .throwException(new IOException("duplicate")));

        assertThat(a.send("7").getException()).isNull();
        assertThat(a.send("7").getException()).hasMessage("duplicate");

        assertThat(a.once.contains("7")).isTrue();
    }

    @Test
    void onlyTheOwnerEndsAKey() throws Exception {
        a.start(r -> once(r).process(journal.workUntil(workMayEnd, "a")));
        CompletableFuture<Exchange> working = a.sendAsync("7");
        soon().until(() -> journal.has("a begins"));
        Exchange other = a.context.getEndpoint("direct:in").createExchange();

        assertThat(List.of(
                        a.once.confirm("7"), a.once.remove("7"), a.once.confirm(other, "7"), a.once.remove(other, "7")))
                .containsOnly(false);

        assertThat(a.once.contains(other, "7")).as("done").isFalse();
        assertThat(a.once.contains("7")).as("done or in progress").isTrue();
        assertThat(a.component().redlock().leases()).isOne();
        assertThat(working).isNotDone();
    }

    @Test
    void aFailureCountsAsDoneWithoutRemoveOnFailure() throws Exception {
        a.start(r ->
                once(r).removeOnFailure(false).process(journal.step("work")).throwException(new IOException()));

        assertThat(a.send("7").getException()).isInstanceOf(IOException.class);
        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.entries()).containsExactly("work");
        awaitNoLeases();
    }

    @Test
    void aRollbackWithoutAnExceptionLeavesTheKeyFree() throws Exception {
        a.start(r -> once(r).process(journal.step("work")).markRollbackOnly());

        a.send("7");
        a.send("7");

        assertThat(journal.entries()).containsExactly("work", "work");
    }

    @Test
    void aFailureFreesTheKeyAlthoughTheRouteRemovedItsProperties() throws Exception {
        a.start(r -> once(r).removeProperties("*").throwException(new IOException()));

        assertThat(a.send("7").getException()).isInstanceOf(IOException.class);

        assertThat(a.once.contains("7")).isFalse();
        awaitNoLeases();
    }

    @Test
    void theKeyFollowsTheExchangeThroughSeda() throws Exception {
        a.start(r -> {
            once(r).to("seda:later");
            r.from("seda:later").process(journal.workUntil(workMayEnd, "a"));
        });
        Exchange sent = a.send("7");
        soon().until(() -> journal.has("a begins"));
        assertThat(a.once.contains(sent, "7")).isFalse();
        assertThat(OnceMember.leasesOn(nodes)).isNotEmpty();

        workMayEnd.countDown();

        soon().until(() -> a.once.contains(sent, "7"));
        awaitNoLeases();
    }

    @Test
    void aPartOfTheOwnerNeitherWaitsForTheKeyNorEndsIt() throws Exception {
        a.start(r -> {
            once(r).split(r.body()).to("direct:part").end().throwException(new IOException());
            r.from("direct:part")
                    .idempotentConsumer(r.body(), a.once)
                    .skipDuplicate(false)
                    .process(journal.property(Exchange.DUPLICATE_MESSAGE));
        });

        assertThat(a.send("7").getException()).isInstanceOf(IOException.class);

        assertThat(journal.entries()).containsExactly("true");
        assertThat(a.once.contains("7")).isFalse();
    }

    @Test
    void eagerCompletionMarksTheKeyAndTheRouteGoesOn() throws Exception {
        a.start(r -> once(r).completionEager(true)
                .process(journal.step("work"))
                .end()
                .process(exchange -> journal.write("done " + a.once.contains(exchange, "7"))));

        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.entries()).containsExactly("work", "done true");
    }

    @Test
    void aLazyConsumerSkipsALaterDuplicate() throws Exception {
        startBoth(r -> once(r).eager(false).process(journal.step("work")));

        a.send("7");
        b.send("7");

        assertThat(journal.entries()).containsExactly("work");
        awaitNoLeases();
    }

    @Test
    void aKeyIsNoReentryIntoTheLockOfTheSameName() throws Exception {
        a.start(r -> once(r).to("redlock:orders:7")
                .process(exchange ->
                        journal.write("leases " + a.component().redlock().leases())));

        assertThat(a.send("7").getException()).isNull();

        assertThat(journal.entries()).containsExactly("leases 2");
    }

    @Test
    void stoppingOneRouteLeavesTheKeysOfTheOthers() throws Exception {
        a.start(r -> {
            once(r).process(journal.workUntil(workMayEnd, "a"));
            r.from("direct:other")
                    .routeId("other")
                    .idempotentConsumer(r.body(), a.once)
                    .stop();
        });
        CompletableFuture<Exchange> working = a.sendAsync("7");
        soon().until(() -> journal.has("a begins"));

        a.context.getRouteController().stopRoute("other");

        assertThat(a.once.isStopped()).isTrue();
        assertThat(a.component().redlock().leases()).isOne();
        workMayEnd.countDown();
        assertThat(working.get().getException()).isNull();
        assertThat(a.send("8").getException()).isNull();
        assertThat(List.of("7", "8")).allMatch(a.once::contains);
    }
}
