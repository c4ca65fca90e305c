// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.internal.topology.Members.awaitVotes;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static io.camelredlock.jedis.internal.topology.Members.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A contended lock keeps changing hands after one of three nodes has lost its data or failed over (S-A7, S-C3). */
@Tag("slow")
final class MinorityFaultIT {

    /** Makes a takeover wait far longer than the test's patience. */
    private static final Duration MAX_TTL = Duration.ofMinutes(3);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger holds = new AtomicInteger();

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void oneNodeRestartsEmpty() {
        contendAfter(RedisNodes.builder().nodes(3), nodes -> {
            nodes.get(0).kill();
            nodes.get(0).restartEmpty();
        });
    }

    @Test
    @Tag("scenario")
    void oneShardFailsOver() {
        contendAfter(
                RedisNodes.builder().cluster(), nodes -> nodes.replication().failOver(0));
    }

    /**
     * By default all shards refuse commands for a moment during a fail-over. Here they do so because a slot has no
     * owner.
     */
    @Test
    @Tag("scenario")
    void aReleaseThatTheClusterRefusedIsDeliveredLater() throws InterruptedException {
        try (RedisNodes nodes = RedisNodes.builder().cluster().start();
                Members members = new Members()) {
            Redlock engine = awaitVotes(members.connect(
                    on(nodes.addresses()), RedlockOptions.builder().ttl(MAX_TTL)));
            Lease lease = Members.acquire(engine, "orders");
            patiently()
                    .until(() -> nodes.stream()
                            .noneMatch(master -> master.keys("*redlock:orders").isEmpty()));
            nodes.forEach(master -> master.command("CLUSTER", "DELSLOTS", "0"));
            patiently()
                    .until(() -> nodes.stream()
                            .allMatch(master -> master.ask(Jedis::clusterInfo).contains("cluster_state:fail")));
            patiently().until(lease.releaseAsync().toCompletableFuture()::isDone);
            long checks = nodes.get(1).calls("info");
            patiently().until(() -> nodes.get(1).calls("info") > checks + 12); // The first repetitions are refused too.
            assertThat(nodes.get(1).keys("*redlock:orders")).isNotEmpty();

            nodes.get(0).command("CLUSTER", "ADDSLOTS", "0");

            patiently()
                    .until(() -> nodes.stream()
                            .allMatch(master -> master.keys("*redlock:orders").isEmpty()));
        }
    }

    private void contendAfter(RedisNodes.Builder servers, Consumer<RedisNodes> fault) {
        try (RedisNodes nodes = servers.start();
                Members members = new Members()) {
            List<Redlock> engines = Stream.generate(() -> awaitVotes(members.connect(
                            on(nodes.addresses()), RedlockOptions.builder().maxTtl(MAX_TTL))))
                    .limit(4)
                    .toList();
            fault.accept(nodes);
            engines.forEach(engine -> patiently()
                    .until(() -> awaitVotes(engine).nodes().stream()
                            .anyMatch(node -> !node.doubtfulFor().isZero())));

            List<Future<Boolean>> workers = new ArrayList<>();
            engines.forEach(engine -> workers.add(threads.submit(() -> takeTurns(engine))));

            patiently().until(() -> workers.stream().allMatch(Future::isDone));
            assertThat(workers).allSatisfy(worker -> assertThat(worker.get()).isTrue());
        }
    }

    /** Fails if an acquisition is refused for a takeover wait. */
    private boolean takeTurns(Redlock engine) throws InterruptedException {
        while (holds.get() < 200) {
            try (Lease ignored = Members.acquire(engine, "orders")) {
                holds.incrementAndGet();
            }
        }
        return true;
    }
}
