// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.ScheduledPollConsumer;

/** A Camel context with default options and the repository "orders", which is bound as {@code once}. */
final class OnceMember implements AutoCloseable {

    final DefaultCamelContext context = new DefaultCamelContext();
    final RedlockIdempotentRepository once = new RedlockIdempotentRepository("orders");

    private final ProducerTemplate template;

    OnceMember(String nodes) {
        context.disableJMX();
        component().getConfiguration().setNodes(nodes);
        component().getConfiguration().setKeyPrefix("redlock:");
        context.getRegistry().bind("once", once);
        template = context.createProducerTemplate();
    }

    RedlockComponent component() {
        return context.getComponent("redlock", RedlockComponent.class);
    }

    /** For tests that wait for a lease to expire. */
    OnceMember withShortTtl() {
        component().getConfiguration().setTtl(LockContext.TTL.toMillis());
        return this;
    }

    OnceMember start(LambdaRouteBuilder routes) throws Exception {
        context.addRoutes(TestRoutes.of(routes));
        context.start();
        // A new Sentinel counts only after two ttls.
        await().pollInterval(Duration.ofMillis(20))
                .atMost(PATIENCE)
                .until(
                        () -> component().redlock().nodeConditions().values(),
                        all -> Set.of("ok").containsAll(all));
        return this;
    }

    /** Sends a message to {@code direct:in}. Its body is its key. */
    Exchange send(String key) {
        return template.send("direct:in", exchange -> exchange.getMessage().setBody(key));
    }

    CompletableFuture<Exchange> sendAsync(String key) {
        return CompletableFuture.supplyAsync(() -> send(key), task -> new Thread(task, "sender").start());
    }

    /** Waits until the route "files" has made a whole further poll. */
    void awaitPolls() {
        ScheduledPollConsumer consumer =
                (ScheduledPollConsumer) context.getRoute("files").getConsumer();
        long before = consumer.getCounter();
        TwoOnceMembers.soon().until(() -> consumer.getCounter() >= before + 2);
    }

    /** Returns the keys of all leases on work in progress, on any node. */
    static List<String> leasesOn(RedisNodes nodes) {
        return nodes.stream()
                .flatMap(node -> node.keys("*redlock-once:*").stream())
                .filter(key -> !key.endsWith(":meta"))
                .toList();
    }

    @Override
    public void close() {
        context.stop();
    }
}
