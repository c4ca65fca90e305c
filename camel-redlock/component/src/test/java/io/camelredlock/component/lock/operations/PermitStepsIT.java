// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.component.Internals.locksOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Permits on the endpoint and on the policy, and the options that they and oncePerTick refuse. */
final class PermitStepsIT extends OneLockContext {

    private static RedlockPolicy policy(int permits) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("partner");
        policy.setPermits(permits);
        return policy;
    }

    @ParameterizedTest
    @ValueSource(strings = {"step", "dynamic", "policy"})
    void admitsAsManyExchangesAsThereArePermits(String form) throws Exception {
        startRoutes(r -> {
            r.from("direct:step").to("redlock:partner?permits=3").to("direct:work");
            r.from("direct:dynamic").toD("redlock:part${body}?permits=3").to("direct:work");
            r.from("direct:policy").policy(policy(3)).to("direct:work");
            r.from("direct:work").process(locks.journal.workUntil(workMayEnd, "work"));
            r.from("direct:try").errorHandler(r.noErrorHandler()).to("redlock:partner?permits=3&operation=tryAcquire");
        });
        List<CompletableFuture<Exchange>> sent = Stream.generate(() -> locks.template()
                        .asyncSend(
                                "direct:" + form,
                                exchange -> exchange.getMessage().setBody("ner")))
                .limit(5)
                .toList();
        await().until(() -> locks.journal.count("work begins") == 3);

        assertThat(locks.send("direct:try").getException())
                .isInstanceOf(LockNotAcquiredException.class)
                .hasMessageContainingAll("[partner]", "all 3 permits");
        assertThat(List.of("partner", "partner#2", "partner#3")).allMatch(locks::isHeld);
        assertThat(locksOf(locks.component()).routeOf("partner#3")).isPresent();
        assertThat(locks.journal.entries()).hasSize(3);

        workMayEnd.countDown();
        await().until(() -> sent.stream().allMatch(CompletableFuture::isDone));
        assertThat(locks.journal.count("work ends")).isEqualTo(5);
        List.of("partner", "partner#2", "partner#3").forEach(locks::awaitFree);
    }

    @Test
    void laterStepsFindThePermitByItsNameAndGetNoFencingToken() throws Exception {
        startRoutes(r -> r.from("direct:call")
                .to("redlock:partner?permits=2")
                .policy(policy(2))
                .to("redlock:partner?operation=extend")
                .process(exchange ->
                        locks.journal.write("token " + exchange.getMessage().getHeader(RedlockConstants.FENCING_TOKEN)))
                .end()
                .process(locks.observe("partner#2"))
                .to("redlock:partner?operation=release"));
        Lease other = locks.heldByOther("partner");

        Exchange done = locks.send("direct:call");

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("token null", "held");
        assertThat(done.getMessage().getHeaders())
                .containsEntry(RedlockConstants.RELEASE, "RELEASED")
                .containsEntry(RedlockConstants.RESOURCE, "partner");
        other.release();
    }

    @Test
    void aLostPermitFailsTheNextStep() throws Exception {
        startRoutes(r -> r.from("direct:call")
                .to("redlock:lost?permits=2&ttl=2s&maxHold=1ms")
                .process(exchange -> {
                    Lease permit = exchange.getProperty(RedlockConstants.LEASE, Lease.class);
                    await().until(() -> !permit.isValid());
                })
                .process(locks.journal.step("unprotected")));

        assertThat(locks.send("direct:call").getException()).isInstanceOf(LeaseLostException.class);
        assertThat(locks.journal.entries()).isEmpty();
    }

    @Test
    void refusesAHandoverAndSeveralNames() throws Exception {
        startRoutes(r -> r.from("direct:call")
                .errorHandler(r.noErrorHandler())
                .to("redlock:given?permits=2")
                .to("redlock:given?operation=handover"));

        assertThat(locks.send("direct:call").getException()).hasMessageContaining("permits cannot be handed over");
        assertThat(locks.send("direct:call", Map.of(RedlockConstants.OVERRIDE_RESOURCE, List.of("a", "b")))
                        .getException())
                .hasMessageContaining("permits need exactly one name");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            permits=0                             | permits must be between 1 and 32, but is 0
            permits=33                            | permits must be between 1 and 32, but is 33
            permits=many                          | permits many must be a whole number
            permits=2&separator=,                 | permits cannot be combined with separator
            permits=2&operation=handover          | permits cannot be combined with operation=handover
            permits=2&operation=adopt             | permits cannot be combined with operation=adopt
            permits=2&operation=status            | permits cannot be combined with operation=status
            permits=2&operation=oncePerTick       | permits cannot be combined with operation=oncePerTick
            period=1h                             | period needs operation=oncePerTick
            operation=oncePerTick&period=0        | period must be at least 1 ms
            operation=oncePerTick&separator=,     | cannot be combined with separator
            operation=oncePerTick&scope=manual    | cannot be combined with scope=manual
            """)
    @Tag("thorough")
    void refusesBadOptionsAtTheStart(String options, String message) {
        assertThatThrownBy(() -> startRoutes(r -> r.from("direct:call").to("redlock:partner?" + options)))
                .hasStackTraceContaining(message);
    }

    @Test
    void thePolicyRefusesABadNumberAtTheStart() {
        assertThatThrownBy(() -> startRoutes(
                        r -> r.from("direct:call").policy(policy(-1)).to("log:never")))
                .rootCause()
                .hasMessageContaining("permits must be between 1 and 32, but is -1");
    }
}
