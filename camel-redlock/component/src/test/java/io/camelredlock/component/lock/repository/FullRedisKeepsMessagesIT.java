// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The idempotent repository on one Redis whose memory is full, with default options. */
@Isolated("captures the log")
@Tag("thorough")
final class FullRedisKeepsMessagesIT {

    private static final List<String> ORDERS =
            IntStream.range(0, 50).mapToObj(number -> "order-" + number).toList();

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final CamelContext context = new DefaultCamelContext();
    private final RedlockIdempotentRepository repository = new RedlockIdempotentRepository("orders");
    private final Queue<String> worked = new ConcurrentLinkedQueue<>();
    private RedisNode redis;

    @BeforeEach
    void configure(RedisNodes nodes) {
        redis = nodes.get(0);
        context.disableJMX();
        RedlockConfiguration options =
                context.getComponent("redlock", RedlockComponent.class).getConfiguration();
        options.setNodes(nodes.addresses());
        options.setKeyPrefix("redlock:");
    }

    @AfterEach
    void stop() {
        setMaxMemory("0");
        context.stop();
    }

    /** Redis fills up during the work on one order, so that its mark and the leases of the next orders are refused. */
    @Test
    void messagesWaitUntilRedisHasRoomAndTheLogSaysWhatToDo() throws Exception {
        try (OrderQueue queue = new OrderQueue();
                CapturedLog log = new CapturedLog()) {
            context.addComponent("jms", OrderQueue.client(queue.url()));
            start("jms:orders?concurrentConsumers=4");
            queue.send(ORDERS);

            await().untilAsserted(() -> assertThat(log.lines()).anyMatch(this::explains));
            await().until(() -> refusedWrites() > 20);
            assertThat(worked).contains("order-20").hasSizeLessThan(ORDERS.size());

            setMaxMemory("0");
            await().until(queue::acknowledged, all -> all == ORDERS.size());
            assertThat(worked).containsExactlyInAnyOrderElementsOf(ORDERS);
            assertThat(queue.discarded()).isZero();
            context.stop(); // before the broker
        }
    }

    @Test
    void afterTheTimeoutTheExchangeFailsInsteadOfPassingAsADuplicate() throws Exception {
        repository.setTimeout(1_000L);
        start("direct:orders");
        await().until(() -> !send("order-1").isFailed());
        setMaxMemory("1");

        assertThat(send("order-2").getException()).message().matches(this::explains, "names node, cause and cure");
        assertThat(worked).containsExactly("order-1");

        setMaxMemory("0");
        await().until(() -> !send("order-2").isFailed());
        assertThat(worked).containsExactly("order-1", "order-2");
    }

    private void start(String uri) throws Exception {
        RouteBuilder.addRoutes(
                context,
                routes -> routes.from(uri)
                        .idempotentConsumer(routes.header("orderId"), repository)
                        .process(this::work));
        context.start();
    }

    private void work(Exchange exchange) {
        String id = exchange.getMessage().getHeader("orderId", String.class);
        worked.add(id);
        if (id.equals("order-20")) {
            setMaxMemory("1");
        }
    }

    private Exchange send(String id) {
        return context.createFluentProducerTemplate()
                .withHeader("orderId", id)
                .to("direct:orders")
                .send();
    }

    private boolean explains(String text) {
        return text.contains(redis.address()) && text.contains("out of memory") && text.contains("raise its maxmemory");
    }

    private long refusedWrites() {
        return Long.parseLong(redis.info("total_error_replies"));
    }

    private void setMaxMemory(String bytes) {
        redis.command("CONFIG", "SET", "maxmemory", bytes);
    }
}
