// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls whose timeout is shorter than a takeover wait. */
@Tag("slow")
@Tag("camel-contract")
final class TakeoverWaitOfCallsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final List<String> done = new CopyOnWriteArrayList<>();
    private final List<Exception> failures = new CopyOnWriteArrayList<>();

    static class Stock {
        @WithLock(value = "stock", timeout = "2s")
        void locked() {}

        @WithLock(value = "supplier", permits = 2, timeout = "2s")
        void limited() {}
    }

    @Test
    void aCallWaitsForItsWholeTimeoutAndThenNamesTheErrorHandlerOfAListener() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(3);
                Shop shop = new Shop(nodes, List.of(Stock.class))) {
            Stock stock = shop.spring.getBean(Stock.class);
            beginTakeoverWait(nodes, shop);

            for (Runnable call : List.<Runnable>of(stock::locked, stock::limited)) {
                long began = System.nanoTime();
                assertThatThrownBy(call::run)
                        .isInstanceOf(TakeoverPendingException.class)
                        .hasMessageContainingAll("error handler", "starter.md");
                assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(TIMEOUT.minusMillis(50));
            }
        }
    }

    /** Each queue has two consumers, so that one call waits behind another that has taken the keys for its wait. */
    @Test
    void aCallFromTheRouteOfAQueueSitsTheWaitOut() throws Exception {
        try (RedisNodes nodes = RedisNodes.start(3);
                Shop shop = new Shop(
                        nodes,
                        List.of(Stock.class),
                        "camel.cluster.redlock.ttl=8s",
                        "camel.cluster.redlock.max-ttl=8s")) {
            Stock stock = shop.spring.getBean(Stock.class);
            Map<String, Processor> calls = Map.of(
                    "locked", exchange -> stock.locked(),
                    "limited", exchange -> stock.limited(),
                    "use",
                            exchange ->
                                    shop.redlock.use(shop.redlock.request("a").timeout(TIMEOUT), (_, _) -> true),
                    "acquire", exchange -> acquireAndRelease(shop));
            RouteBuilder.addRoutes(shop.spring.getBean(CamelContext.class), r -> {
                r.onException(Exception.class)
                        .process(
                                failed -> failures.add(failed.getProperty(Exchange.EXCEPTION_CAUGHT, Exception.class)));
                calls.forEach((queue, call) -> r.from("seda:" + queue + "?concurrentConsumers=2&pollTimeout=50")
                        .process(call)
                        .process(exchange -> done.add(queue)));
            });
            beginTakeoverWait(nodes, shop);

            for (int order = 0; order < 3; order++) {
                calls.keySet().forEach(queue -> shop.routes.sendBody("seda:" + queue, "order"));
            }

            BoxOffice.until(() -> done.size() + failures.size() == 3 * calls.size());
            assertThat(failures).isEmpty();
        }
    }

    private static void acquireAndRelease(Shop shop) throws InterruptedException {
        Lease lease =
                shop.redlock.acquire(shop.redlock.request("b").timeout(TIMEOUT)).orElseThrow();
        lease.close();
    }

    private static void beginTakeoverWait(RedisNodes nodes, Shop shop) {
        BoxOffice.until(shop.redlock::hasQuorum);
        nodes.forEach(RedisNode::flush);
        BoxOffice.until(() -> shop.redlock.takeoverDelay().isPresent());
    }
}
