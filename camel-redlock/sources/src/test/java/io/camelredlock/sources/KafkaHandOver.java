// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static io.camelredlock.core.harness.Patience.PATIENCE;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;

/**
 * A benchmark: how long the manual's Kafka route stands still when its leader stops, with the default {@code
 * pollTimeoutMs} and the advised one. They take turns on one broker with default settings, each with a group of its
 * own. It is here because only this module has a broker.
 */
final class KafkaHandOver {

    private static final List<Integer> POLL_TIMEOUTS = List.of(5_000, 500);
    private static final int STOPS = 7;
    private static final long ITEM_PERIOD_MILLIS = 50;

    /** A member that has only just started would wait a second before it starts its consumer. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final String nodes;
    private final Source kafka;
    private final int pollTimeout;
    private final List<Long> stops = new ArrayList<>();
    private final List<Long> gaps = new ArrayList<>();

    private KafkaHandOver(String nodes, Source kafka, int pollTimeout) {
        this.nodes = nodes;
        this.kafka = kafka;
        this.pollTimeout = pollTimeout;
    }

    public static void main(String[] arguments) throws Exception {
        try (RedisNodes redis = RedisNodes.start(1);
                Source kafka = new KafkaSource(Files.createTempDirectory(Path.of("target"), "kafka"))) {
            List<KafkaHandOver> groups = POLL_TIMEOUTS.stream()
                    .map(timeout -> new KafkaHandOver(redis.addresses(), kafka, timeout))
                    .toList();
            for (int round = 0; round < STOPS; round++) {
                for (KafkaHandOver group : groups) {
                    group.stopALeader();
                }
            }
            groups.forEach(group -> System.out.println("pollTimeoutMs=" + group.pollTimeout + ": the stops took "
                    + millis(group.stops) + " ms, and the route stood still for " + millis(group.gaps) + " ms"));
        }
    }

    private void stopALeader() throws Exception {
        try (Member leader = new Member();
                Member follower = new Member()) {
            leader.camel.start();
            sendUntil(() -> leader.firstNanos != 0);
            follower.camel.start();
            long started = System.nanoTime();
            sendUntil(() -> System.nanoTime() - started > SETTLING.toNanos());
            long ordered = System.nanoTime();
            CompletableFuture<Long> stopped =
                    CompletableFuture.runAsync(leader::close).thenApply(done -> System.nanoTime());
            sendUntil(() -> follower.firstNanos != 0);
            stops.add(stopped.join() - ordered);
            gaps.add(follower.firstNanos - leader.lastNanos);
        }
    }

    private void sendUntil(BooleanSupplier done) throws Exception {
        long start = System.nanoTime();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new IllegalStateException("no record came with pollTimeoutMs=" + pollTimeout);
            }
            kafka.send(0);
            Thread.sleep(ITEM_PERIOD_MILLIS);
        }
    }

    private static List<Long> millis(List<Long> nanos) {
        return nanos.stream().sorted().map(TimeUnit.NANOSECONDS::toMillis).toList();
    }

    private final class Member implements AutoCloseable {

        private final CamelContext camel = new DefaultCamelContext();
        private volatile long firstNanos;
        private volatile long lastNanos;

        Member() throws Exception {
            RedlockClusterService cluster = new RedlockClusterService();
            cluster.setNodes(nodes);
            cluster.setKeyPrefix("redlock:");
            camel.addService(cluster);
            kafka.placeholders().forEach(camel.getPropertiesComponent()::addInitialProperty);
            String uri = Row.of("Kafka")
                    .uri()
                    .replaceFirst("&pollTimeoutMs=\\d+", "")
                    .replace("groupId=", "pollTimeoutMs=" + pollTimeout + "&groupId=" + pollTimeout);
            RouteBuilder.addRoutes(
                    camel, routes -> routes.from("master:orders:" + uri).process(exchange -> noteRecord()));
        }

        private void noteRecord() {
            lastNanos = System.nanoTime();
            if (firstNanos == 0) {
                firstNanos = lastNanos;
            }
        }

        @Override
        public void close() {
            camel.stop();
        }
    }
}
