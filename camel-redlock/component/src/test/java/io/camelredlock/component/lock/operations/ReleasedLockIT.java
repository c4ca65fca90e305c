// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.operations;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.core.Lease;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No exchange can re-enter a released lock. */
@Tag("thorough")
final class ReleasedLockIT extends OneLockContext {

    private Exchange send(Consumer<RouteBuilder> route) throws Exception {
        locks.start(new RouteBuilder() {
            @Override
            public void configure() {
                route.accept(this);
                from("direct:copy")
                        .process(exchange -> workMayEnd.await(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .to("redlock:orders?operation=tryAcquire&failIfNotAcquired=false")
                        .process(exchange -> locks.journal.write(
                                "acquired: " + exchange.getMessage().getHeader(RedlockConstants.ACQUIRED)));
            }
        });
        return locks.send("direct:start");
    }

    private static ProcessorDefinition<?> inABlock(RouteBuilder builder) {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("orders");
        return builder.from("direct:start")
                .policy(policy)
                .wireTap("direct:copy")
                .end();
    }

    @Test
    void aCopyCannotEnterAReleasedLock() throws Exception {
        assertThat(send(r -> r.from("direct:start")
                                .to("redlock:orders")
                                .wireTap("direct:copy")
                                .to("redlock:orders?operation=release"))
                        .getException())
                .isNull();
        assertThatTheNextHolderExcludesTheCopy();
    }

    @Test
    void aCopyCannotEnterAFinishedBlock() throws Exception {
        assertThat(send(ReleasedLockIT::inABlock).getException()).isNull();
        assertThatTheNextHolderExcludesTheCopy();
    }

    @Test
    void aCopyCannotEnterDuringMinHold() throws Exception {
        assertThat(send(r -> r.from("direct:start")
                                .to("redlock:orders?minHold=60s")
                                .wireTap("direct:copy")
                                .to("redlock:orders?operation=release"))
                        .getException())
                .isNull();

        workMayEnd.countDown();

        await().until(() -> locks.journal.has("acquired: false"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exchange", "manual"})
    void reacquiresAfterADirectRelease(String scope) throws Exception {
        Exchange done = send(r -> r.from("direct:start")
                .to("redlock:orders?scope=" + scope)
                .process(exchange -> exchange.getProperty(RedlockConstants.LEASE, Lease.class)
                        .release())
                .to("redlock:orders")
                .process(locks.observe("orders")));

        assertThat(done.getException()).isNull();
        assertThat(locks.journal.entries()).containsExactly("held");
        locks.awaitFree("orders");
    }

    private void assertThatTheNextHolderExcludesTheCopy() throws Exception {
        locks.awaitFree("orders");
        Lease theirs = locks.heldByOther("orders");

        workMayEnd.countDown();

        await().until(() -> locks.journal.has("acquired: false"));
        theirs.release();
    }
}
