// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Loss;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lost locks, and the limits minHold and maxHold. */
@Tag("camel-contract")
@Tag("slow")
final class LockLossIT extends OneLockContext {

    private final CompletableFuture<Lease> lease = new CompletableFuture<>();

    @BeforeEach
    void shortenTheTtl() {
        locks.withShortTtl();
    }

    /** A long step under the lock. */
    private Processor work() {
        Processor work = locks.journal.workUntil(workMayEnd, "work");
        return exchange -> {
            lease.complete(exchange.getProperty(RedlockConstants.LEASE, Lease.class));
            work.process(exchange);
        };
    }

    /** Starts the work, removes its lock and lets the work continue. */
    private Exchange loseTheLockOf(String uri, RedisNodes nodes) {
        CompletableFuture<Exchange> working = locks.sendAsync(uri);
        await().until(() -> locks.journal.has("work begins"));
        nodes.forEach(node -> node.flush());
        await().until(() -> !lease.join().isValid());
        workMayEnd.countDown();
        return working.join();
    }

    @Test
    void theNextStepFailsAndIsNotRedelivered(RedisNodes nodes) throws Exception {
        startRoutes(r -> r.from("direct:start")
                .errorHandler(r.defaultErrorHandler()
                        .maximumRedeliveries(5)
                        .redeliveryDelay(1)
                        .onRedelivery(locks.journal.step("redelivers")))
                .to("redlock:orders")
                .process(work())
                .process(locks.journal.step("after")));

        Exchange failed = loseTheLockOf("direct:start", nodes);

        assertThat(failed.getException()).isInstanceOf(LeaseLostException.class).hasMessageContaining("orders");
        assertThat(locks.journal.entries()).containsExactly("work begins", "work ends");
    }

    @Test
    void guardsRoutesCreatedBeforeTheEndpoint(RedisNodes nodes) throws Exception {
        startRoutes(r -> {
            r.from("direct:next").process(locks.journal.step("after"));
            r.from("direct:start").to("redlock:orders").process(work()).to("direct:next");
            r.from("direct:outer").to("redlock:orders").to("direct:inner");
        });

        assertThat(loseTheLockOf("direct:start", nodes).getException()).isInstanceOf(LeaseLostException.class);
        assertThat(locks.journal.has("after")).isFalse();
    }

    @Test
    void onExceptionCanHandleTheLoss(RedisNodes nodes) throws Exception {
        startRoutes(r -> {
            r.onException(LeaseLostException.class)
                    .handled(true)
                    .process(locks.journal.step("handles"))
                    .process(locks.journal.step("goes on"));
            r.from("direct:start").to("redlock:orders").process(work()).process(locks.journal.step("after"));
        });

        Exchange handled = loseTheLockOf("direct:start", nodes);

        assertThat(handled.getException()).isNull();
        assertThat(handled.isRollbackOnly()).isFalse();
        assertThat(locks.journal.entries()).containsExactly("work begins", "work ends", "handles", "goes on");
    }

    @Test
    void aRouteCanCatchTheLoss(RedisNodes nodes) throws Exception {
        startRoutes(r -> r.from("direct:start")
                .to("redlock:orders")
                .doTry()
                .process(work())
                .process(locks.journal.step("after"))
                .doCatch(LeaseLostException.class)
                .process(locks.journal.step("catches"))
                .end()
                .process(locks.journal.step("goes on")));

        Exchange caught = loseTheLockOf("direct:start", nodes);

        assertThat(caught.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("work begins", "work ends", "catches", "goes on");
    }

    @Test
    void aLossDoesNotDisturbADeadLetterRoute(RedisNodes nodes) throws Exception {
        startRoutes(r -> {
            r.from("direct:dead")
                    .errorHandler(r.noErrorHandler())
                    .process(work())
                    .process(locks.journal.step("buried"));
            r.from("direct:start")
                    .errorHandler(r.deadLetterChannel("direct:dead"))
                    .to("redlock:orders")
                    .throwException(new IllegalStateException("on purpose"));
        });

        loseTheLockOf("direct:start", nodes);

        assertThat(locks.journal.entries()).containsExactly("work begins", "work ends", "buried");
    }

    @Test
    void aRouteMayIgnoreTheLoss(RedisNodes nodes) throws Exception {
        startRoutes(r -> r.from("direct:start")
                .to("redlock:orders?onLost=ignore")
                .process(work())
                .process(locks.journal.step("after")));

        assertThat(loseTheLockOf("direct:start", nodes).getException()).isNull();
        assertThat(locks.journal.has("after")).isTrue();
    }

    @Test
    void extendsTheLockBeyondItsTtl(RedisNodes nodes) throws Exception {
        startRoutes(r -> r.from("direct:start").to("redlock:orders").process(work()));
        CompletableFuture<Exchange> working = locks.sendAsync("direct:start");

        await().until(() -> locks.journal.has("work begins"));
        await().until(() -> nodes.get(0).pttl("redlock:orders") < 2_500);
        await().until(() -> nodes.get(0).pttl("redlock:orders") > 2_500);

        workMayEnd.countDown();
        assertThat(working.join().getException()).isNull();
    }

    @Test
    void noExchangeHoldsLongerThanMaxHold() throws Exception {
        startRoutes(r -> r.from("direct:start")
                .to("redlock:orders?maxHold=1s")
                .process(work())
                .process(locks.journal.step("after")));
        CompletableFuture<Exchange> working = locks.sendAsync("direct:start");

        await().until(() -> locks.journal.has("work begins"));
        locks.awaitFree("orders");

        workMayEnd.countDown();
        assertThat(working.join().getException())
                .isInstanceOfSatisfying(
                        LeaseLostException.class,
                        lost -> assertThat(lost.loss().reason()).isEqualTo(Loss.Reason.HELD_TOO_LONG));
    }

    @Test
    void aShortExchangeHoldsForMinHoldEvenIfItsContextStops() throws Exception {
        startRoutes(r -> {
            r.from("direct:short").to("redlock:tick?operation=tryAcquire&minHold=2s");
            r.from("direct:long").to("redlock:day?operation=tryAcquire&minHold=60s");
        });

        assertThat(locks.send("direct:short").getException()).isNull();
        assertThat(locks.isHeld("tick")).isTrue();
        assertThat(locks.send("direct:short").getException()).isInstanceOf(LockNotAcquiredException.class);
        locks.awaitFree("tick");
        locks.send("direct:long");
        locks.context.stop();

        assertThat(locks.isHeld("day")).as("left to expire").isTrue();
        locks.awaitFree("day");
    }

    @Test
    void aLockInUseExpiresAfterTheStop() throws Exception {
        startRoutes(
                r -> r.from("direct:start").to("redlock:orders").process(work()).process(locks.journal.step("after")));
        locks.context.getShutdownStrategy().setTimeout(1);
        CompletableFuture<Exchange> working = locks.sendAsync("direct:start");
        await().until(() -> locks.journal.has("work begins"));

        CompletableFuture<Void> stopping = CompletableFuture.runAsync(locks.context::stop);

        await().until(() -> !lease.join().isValid());
        await().during(Duration.ofMillis(500)).until(() -> locks.isHeld("orders"));
        locks.awaitFree("orders");
        workMayEnd.countDown();
        assertThat(stopping).succeedsWithin(PATIENCE);
        assertThat(working).succeedsWithin(PATIENCE);
    }
}
