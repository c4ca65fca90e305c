// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.Internals.engineOf;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.internal.support.engine.FeatureCounters;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The set-up of the tests of oncePerTick: two members, and a schedule that no other test has marked. */
abstract class TwoTickingContexts {

    final String name = "job-" + UUID.randomUUID();
    final String step = "redlock:" + name + "?operation=oncePerTick";
    final Journal work = new Journal();
    final CountDownLatch workMayEnd = new CountDownLatch(1);

    LockContext first;
    LockContext second;

    @BeforeEach
    void createMembers(RedisNodes nodes) {
        first = new LockContext(nodes).withShortTtl();
        second = new LockContext(nodes).withShortTtl();
    }

    @AfterEach
    void closeMembers() {
        workMayEnd.countDown();
        first.close();
        second.close();
    }

    void startBoth(LambdaRouteBuilder routes) throws Exception {
        first.start(TestRoutes.of(routes));
        second.start(TestRoutes.of(routes));
    }

    /** Records the tick, and then waits for {@link #workMayEnd}. */
    Processor longWork() {
        return exchange -> work.workUntil(workMayEnd, tickOf(exchange)).process(exchange);
    }

    Processor shortWork() {
        return exchange -> work.write(tickOf(exchange));
    }

    static String tickOf(Exchange exchange) {
        return exchange.getMessage().getHeader(RedlockConstants.TICK, String.class);
    }

    /** Sends the header that Quartz would set to {@code direct:tick}. */
    static CompletableFuture<Exchange> fire(LockContext member, long millis) {
        Date time = Date.from(Instant.ofEpochMilli(millis));
        return member.template()
                .asyncSend("direct:tick", exchange -> exchange.getMessage().setHeader("scheduledFireTime", time));
    }

    long count(LockContext member, FeatureCounters.Event event) {
        return engineOf(member.component()).counters().get(event, name);
    }

    static void awaitWaiter(LockContext member) {
        soon().until(() -> member.component().redlock().waiters() > 0);
    }

    static Exchange ended(CompletableFuture<Exchange> exchange) {
        soon().until(exchange::isDone);
        return exchange.join();
    }

    static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(10));
    }
}
