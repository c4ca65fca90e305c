// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.Internals.locksOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.LockNotHeldException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The effect and the result headers of each operation. */
final class LockStepsIT extends OneLockContext {

    private volatile Runnable beforeAgain = () -> {};

    @BeforeEach
    void startRoutes() throws Exception {
        locks.start(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:acquire").to("redlock:orders?timeout=8s").process(locks.observe("orders"));
                from("direct:try").to("redlock:orders?operation=tryAcquire").process(locks.observe("orders"));
                from("direct:choose")
                        .to("redlock:orders?operation=tryAcquire&failIfNotAcquired=false")
                        .process(locks.journal.step("goes on"));
                from("direct:cycle")
                        .to("redlock:orders?timeout=8s")
                        .to("redlock:orders?operation=release")
                        .process(exchange -> locks.awaitFree("orders"));
                from("direct:extend")
                        .to("redlock:orders")
                        .to("redlock:orders?operation=extend&ttl=2s")
                        .process(remaining())
                        .to("redlock:orders?operation=extend&extendBy=900")
                        .process(remaining());
                from("direct:several").to("redlock:a|b?separator=|&operation=tryAcquire");
                from("direct:release").to("redlock:orders?operation=release");
                from("direct:releaseIfHeld").to("redlock:orders?operation=release&failIfNotAcquired=false");
                from("direct:again")
                        .errorHandler(defaultErrorHandler()
                                .maximumRedeliveries(1)
                                .redeliveryDelay(0)
                                .onRedelivery(exchange -> beforeAgain.run()))
                        .to("redlock:orders?operation=tryAcquire");
                from("direct:part")
                        .to("redlock:a|b?separator=|")
                        .to("redlock:a")
                        .to("redlock:a?operation=release")
                        .process(locks.observe("a"))
                        .toD("redlock:a?operation=${header.next}")
                        .process(locks.journal.step("goes on"));
                from("direct:status").to("redlock:orders?operation=status");
            }
        });
    }

    private Processor remaining() {
        return exchange -> locks.journal.write(
                exchange.getMessage().getHeader(RedlockConstants.REMAINING, Long.class) > 2_000 ? "more" : "less");
    }

    private static Object header(Exchange exchange, String name) {
        return exchange.getMessage().getHeader(name);
    }

    @Test
    void acquireHoldsUntilTheExchangeEnds() {
        Exchange done = locks.send("direct:acquire");

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("held");
        assertThat(header(done, RedlockConstants.ACQUIRED)).isEqualTo(true);
        assertThat(header(done, RedlockConstants.RESOURCE)).isEqualTo("orders");
        assertThat((Long) header(done, RedlockConstants.FENCING_TOKEN)).isPositive();
        assertThat((Long) header(done, RedlockConstants.REMAINING))
                .isBetween(1L, RedlockOptions.defaults().ttl().toMillis());
        locks.awaitFree("orders");
    }

    @Test
    void acquireWaitsForItsTurn() {
        Lease theirs = locks.heldByOther("orders");
        CompletableFuture<Exchange> waiting = locks.sendAsync("direct:acquire");
        long before = theirs.fencingToken();

        theirs.release();

        Exchange done = waiting.join();
        assertThat(done.getException()).isNull();
        assertThat((Long) header(done, RedlockConstants.FENCING_TOKEN)).isGreaterThan(before);
    }

    @Test
    void tryAcquireFailsClosed() {
        locks.heldByOther("orders");

        Exchange refused = locks.send("direct:try");

        assertThat(refused.getException())
                .isInstanceOfSatisfying(
                        LockNotAcquiredException.class,
                        failure -> assertThat(failure.resources()).containsExactly("orders"));
        assertThat(locks.journal.entries()).isEmpty();
        assertThat(header(refused, RedlockConstants.ACQUIRED)).isEqualTo(false);
    }

    @Test
    void aRouteMayContinueWithoutTheLock() {
        locks.heldByOther("orders");

        Exchange done = locks.send("direct:choose", Map.of(RedlockConstants.FENCING_TOKEN, 7L));

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("goes on");
        assertThat(header(done, RedlockConstants.ACQUIRED)).isEqualTo(false);
        assertThat(header(done, RedlockConstants.FENCING_TOKEN))
                .as("an earlier step's")
                .isNull();
    }

    @Test
    void distinguishesNoQuorumFromTaken(RedisNodes nodes) {
        nodes.get(0).kill();
        nodes.get(1).kill();

        assertThat(locks.send("direct:choose").getException()).isInstanceOf(QuorumUnreachableException.class);
    }

    @Test
    void releaseEndsTheLockEarly() {
        Exchange done = locks.send("direct:cycle");

        assertThat(done.getException()).isNull();
        assertThat(header(done, RedlockConstants.RELEASE)).isEqualTo("RELEASED");
        assertThat(done.getProperty(RedlockConstants.LEASE)).isNull();
        assertThat(locksOf(locks.component()).held()).isZero();
    }

    @Test
    void extendSetsOrAdds() {
        await().untilAsserted(
                        () -> { // an automatic extension may come between the two
                            locks.journal.clear();
                            assertThat(locks.send("direct:extend").getException())
                                    .isNull();
                            assertThat(locks.journal.entries()).containsExactly("less", "more");
                        });
    }

    @Test
    void severalAreLockedAllOrNone() {
        Lease theirs = locks.heldByOther("b");
        assertThat(locks.send("direct:several").getException()).isInstanceOf(LockNotAcquiredException.class);
        locks.awaitFree("a");
        theirs.release();

        Exchange done = locks.send("direct:several");

        assertThat(done.getException()).isNull();
        assertThat(header(done, RedlockConstants.RESOURCE)).isEqualTo(List.of("a", "b"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"release", "handover"})
    void refusesAPartialRelease(String operation) {
        Exchange refused = locks.send("direct:part", Map.of("next", operation));

        assertThat(refused.getException()).hasMessageContaining("has locked [a, b] together");
        assertThat(locks.journal.entries()).containsExactly("held");
    }

    @Test
    void aReleaseWithoutALockChangesNothing() {
        Lease theirs = locks.heldByOther("orders");

        assertThat(locks.send("direct:release").getException()).isInstanceOf(LockNotHeldException.class);
        Exchange done = locks.send("direct:releaseIfHeld");

        assertThat(done.getException()).isNull();
        assertThat(header(done, RedlockConstants.RELEASE)).isEqualTo("NOT_HELD");
        assertThat(theirs.isValid()).isTrue();
        assertThat(locks.isHeld("orders")).isTrue();
    }

    @Test
    void statusNamesTheHolder() {
        assertThat(header(locks.send("direct:status"), RedlockConstants.HOLDER)).isNull();
        locks.heldByOther("orders");

        Exchange seen = locks.send("direct:status");

        assertThat(header(seen, RedlockConstants.HOLDER)).isEqualTo(locks.otherId());
        assertThat(header(seen, RedlockConstants.ACQUIRED)).isEqualTo(false);
    }

    @Test
    void everyOverrideHeaderIsReadOnceAndRemoved() {
        Lease theirs = locks.heldByOther("else");
        Map<String, Object> overrides = Map.of(
                RedlockConstants.OVERRIDE_HANDOVER_TTL,
                "1s",
                RedlockConstants.OVERRIDE_OPERATION,
                "tryAcquire",
                RedlockConstants.OVERRIDE_RESOURCE,
                List.of("else", "more"),
                RedlockConstants.OVERRIDE_TTL,
                "2s",
                RedlockConstants.OVERRIDE_TIMEOUT,
                Duration.ofMillis(100),
                RedlockConstants.OVERRIDE_EXTEND_BY,
                50);

        Exchange refused = locks.send("direct:acquire", overrides);
        assertThat(refused.getException()).isInstanceOf(LockNotAcquiredException.class);
        assertThat(refused.getMessage().getHeaders())
                .doesNotContainKeys(overrides.keySet().toArray(String[]::new));

        theirs.release();
        Exchange done = locks.send("direct:acquire", overrides);
        assertThat(header(done, RedlockConstants.RESOURCE)).isEqualTo(List.of("else", "more"));
        assertThat((Long) header(done, RedlockConstants.REMAINING)).isLessThan(2_000);
    }

    @Test
    void aRedeliveryActsOnTheSameOverrides() {
        Lease theirs = locks.heldByOther("else");
        beforeAgain = theirs::release;

        Exchange done = locks.send("direct:again", Map.of(RedlockConstants.OVERRIDE_RESOURCE, "else"));

        assertThat(done.getException()).isNull();
        assertThat(header(done, RedlockConstants.RESOURCE)).isEqualTo("else");
    }

    @Test
    void aStopFailsWaitingExchanges() {
        locks.heldByOther("orders");
        CompletableFuture<Exchange> waiting = locks.sendAsync("direct:acquire");
        await().until(() -> engineOf(locks.component()).redlock().waiters() == 1);

        locks.component().stop();

        assertThat(waiting.join().getException()).isInstanceOf(RejectedExecutionException.class);
    }

    /** The engine counts a waiter before the component does, so this stop often comes between the two. */
    @Test
    void aStopFailsAnExchangeThatJustBeginsToWait() throws Exception {
        locks.keptByOther("orders");
        for (int round = 0; round < 50; round++) {
            locks.component().start();
            Redlock engine = engineOf(locks.component()).redlock();
            CompletableFuture<Exchange> waiting = locks.sendAsync("direct:acquire");
            while (engine.waiters() == 0 && !waiting.isDone()) {
                Thread.onSpinWait();
            }

            locks.component().stop();

            assertThat(waiting.join().getException()).isInstanceOf(RejectedExecutionException.class);
        }
    }
}
