// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import static org.awaitility.Awaitility.await;

import io.camelredlock.component.internal.lock.LossGuard;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/** A Camel context with a redlock component, and a second engine that competes for the same locks. */
final class LockContext implements AutoCloseable {

    static final Duration TTL = Duration.ofSeconds(3);

    /** With the default, slow replies on a busy machine would look like clock steps. */
    static final double DRIFT_FACTOR = 0.11;

    static final Duration SOON = Duration.ofSeconds(10);

    /** The default for a short ttl is too tight on a busy machine, and some tests make only one attempt. */
    static final Duration NODE_TIMEOUT = TTL.dividedBy(4); // the maximum

    final DefaultCamelContext context = new DefaultCamelContext();
    final Journal journal = new Journal();

    private final RedisNodes nodes;
    private final Redlock other;

    LockContext(RedisNodes nodes) {
        this.nodes = nodes;
        context.disableJMX();
        context.getShutdownStrategy().setTimeout(20);
        component().getConfiguration().setNodes(nodes.addresses());
        component().getConfiguration().setTtl(TTL.toMillis());
        component().getConfiguration().setDriftFactor(DRIFT_FACTOR);
        component().getConfiguration().setNodeTimeout(NODE_TIMEOUT.toMillis());
        other = JedisRedlock.connect(
                JedisOptions.builder().nodes(nodes.addresses()).build(),
                RedlockOptions.builder()
                        .ttl(TTL)
                        .driftFactor(DRIFT_FACTOR)
                        .nodeTimeout(NODE_TIMEOUT)
                        .memberId("other")
                        .build());
    }

    /** The component of a child JVM, in a new context and with default options apart from the ttl. */
    static RedlockComponent componentOfAJvm(String nodes, Duration ttl) {
        DefaultCamelContext own = new DefaultCamelContext();
        own.disableJMX();
        RedlockComponent component = own.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes(nodes);
        component.getConfiguration().setTtl(ttl.toMillis());
        return component;
    }

    RedlockComponent component() {
        return context.getComponent("redlock", RedlockComponent.class);
    }

    LockContext start(RouteBuilder routes) throws Exception {
        context.addRoutes(routes);
        context.start();
        awaitConnections(component());
        return this;
    }

    /** Waits for the first connection attempts, which may take longer than one attempt to lock. */
    static void awaitConnections(RedlockComponent component) {
        Redlock engine = component.engine().get().redlock();
        await().pollInterval(Duration.ofMillis(10))
                .atMost(SOON)
                .until(() -> engine.nodeConditions().values().stream().noneMatch("connecting"::equals));
    }

    /** Waits until every node votes. */
    static void awaitAllNodes(Redlock engine) {
        await().atMost(SOON)
                .until(() -> engine.nodeConditions().values().stream().allMatch("ok"::equals));
    }

    ProducerTemplate template() {
        return context.createProducerTemplate();
    }

    Exchange send(String uri) {
        return template().request(uri, exchange -> {});
    }

    Exchange send(String uri, Map<String, Object> headers) {
        return template().request(uri, exchange -> exchange.getMessage().setHeaders(headers));
    }

    CompletableFuture<Exchange> sendAsync(String uri) {
        return template().asyncSend(uri, exchange -> {});
    }

    /** Lets the second engine acquire the lock on all nodes. Fails if the lock is taken. */
    Lease heldByOther(String... names) {
        awaitAllNodes(other);
        Lease lease = await().pollDelay(Duration.ZERO)
                .atMost(SOON)
                .ignoreException(TakeoverPendingException.class)
                .until(() -> other.tryAcquire(names).orElseThrow(), Objects::nonNull);
        await().pollInterval(Duration.ofMillis(10))
                .atMost(SOON)
                .until(() -> nodes.stream()
                        .allMatch(node -> Stream.of(names)
                                .allMatch(name -> node.get("redlock:" + name).isPresent())));
        return lease;
    }

    String otherId() {
        return other.options().memberId();
    }

    /** Whether a quorum of nodes has a key for it. */
    boolean isHeld(String name) {
        return nodes.stream()
                        .filter(node -> node.get("redlock:" + name).isPresent())
                        .count()
                > nodes.size() / 2;
    }

    void awaitFree(String name) {
        await().atMost(SOON)
                .until(() -> nodes.stream()
                        .allMatch(node -> node.get("redlock:" + name).isEmpty()));
    }

    /** A step that records whether the lock is held. */
    Processor observe(String name) {
        return exchange -> journal.write(isHeld(name) ? "held" : "free");
    }

    /** Whether the guard has warned of a copy that outlived the lock of its original. */
    boolean hasWarnedOfCopies() {
        return context.getCamelContextExtension().getInterceptStrategies().stream()
                .anyMatch(strategy -> strategy instanceof LossGuard guard && guard.hasWarned());
    }

    @Override
    public void close() {
        context.stop();
        other.close();
    }
}
