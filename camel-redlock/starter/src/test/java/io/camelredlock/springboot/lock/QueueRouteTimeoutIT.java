// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A short timeout is warned of in a route from a queue, unless a step has taken the method's lock. */
@Tag("slow")
@Tag("camel-contract")
@Isolated
@ExtendWith(OutputCaptureExtension.class)
final class QueueRouteTimeoutIT {

    private static final String WARNING = "which consumes from a queue";

    private final Set<String> done = ConcurrentHashMap.newKeySet();

    static class Stock {
        @WithLock(value = "stock", timeout = "300ms")
        void brief() {}

        @WithLock("stock")
        void patient(Runnable work) {
            work.run();
        }

        @WithLock(value = "supplier", permits = 2, timeout = "300ms")
        void limited() {}
    }

    @Test
    void theFirstCallThatCouldLoseAMessageWarns(CapturedOutput log) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(1);
                Shop shop = new Shop(nodes, List.of(Stock.class))) {
            addRoutes(shop);
            shop.routes.sendBody("direct:call", "direct");
            shop.routes.requestBody("seda:bare", "a caller waits");
            deliver(shop, "cured");
            deliver(shop, "nested");
            assertThat(log).doesNotContain(WARNING);

            deliver(shop, "otherLock");
            deliver(shop, "bare");
            assertThat(log)
                    .containsOnlyOnce(WARNING)
                    .contains(
                            "Stock.brief", "route 'otherLock'", "about 21 s", "same name and no timeout", "outages.md");

            deliver(shop, "limited");
            assertThat(log).contains("Stock.limited", "a step with the same name and permits");
        }
    }

    @Test
    void aStepSavesTheMessageThatTheMethodLosesInATakeoverWait(CapturedOutput log) throws Exception {
        try (RedisNodes nodes = RedisNodes.start(3);
                Shop shop = new Shop(
                        nodes,
                        List.of(Stock.class),
                        "camel.cluster.redlock.ttl=3s",
                        "camel.cluster.redlock.max-ttl=3s")) {
            addRoutes(shop);
            deliver(shop, "bare");
            assertThat(log).doesNotContain(WARNING);
            nodes.forEach(RedisNode::flush);
            BoxOffice.until(() -> shop.redlock.takeoverDelay().isPresent());

            shop.routes.sendBody("seda:bare", "lost");
            shop.routes.sendBody("seda:permit", "permit");
            shop.routes.sendBody("seda:cured", "cured");

            BoxOffice.until(() -> done.containsAll(List.of("cured", "permit")));
            assertThat(done).doesNotContain("lost");
            assertThat(log).containsOnlyOnce(WARNING).contains("route 'bare'", "present takeover wait");
        }
    }

    private void deliver(Shop shop, String queue) {
        shop.routes.sendBody("seda:" + queue, queue);
        BoxOffice.until(() -> done.contains(queue));
    }

    private void addRoutes(Shop shop) throws Exception {
        Stock stock = shop.spring.getBean(Stock.class);
        Processor finish = exchange -> done.add(exchange.getMessage().getBody(String.class));
        RouteBuilder.addRoutes(shop.spring.getBean(CamelContext.class), r -> {
            r.from("direct:call").process(exchange -> stock.brief()).process(finish);
            r.from(queue("bare")).routeId("bare").to("direct:call");
            r.from(queue("cured")).to("redlock:stock", "direct:call");
            r.from(queue("otherLock")).routeId("otherLock").to("redlock:other", "direct:call");
            r.from(queue("nested"))
                    .process(exchange -> stock.patient(stock::brief))
                    .process(finish);
            r.from(queue("limited")).process(exchange -> stock.limited()).process(finish);
            r.from(queue("permit")).to("redlock:supplier?permits=2").process(finish);
        });
    }

    private static String queue(String name) {
        return "seda:" + name + "?pollTimeout=50";
    }
}
