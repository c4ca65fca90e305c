// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.claim;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Servers of their own for a member that works through an outage, and for a rival that wants its lock. */
final class Rivals implements AutoCloseable {

    static final String LOCK = "stock";
    static final Duration TTL = Duration.ofSeconds(3);

    /** What happens to the two members. */
    interface Steps {
        void run(Rivals rivals) throws Exception;
    }

    final RedisNodes nodes;
    private final List<Redlock> engines = new ArrayList<>();
    private final List<NodeLinks> links = new ArrayList<>();
    private final boolean hasDefaults;
    private UnaryOperator<RedlockOptionsBuilder> options = UnaryOperator.identity();
    private UnaryOperator<JedisOptionsBuilder> login = UnaryOperator.identity();

    Rivals(RedisNodes.Builder servers) {
        this(servers, false);
    }

    /** Unless {@code hasDefaults}, the members get a short ttl, and margins for a busy machine. */
    Rivals(RedisNodes.Builder servers, boolean hasDefaults) {
        this.hasDefaults = hasDefaults;
        nodes = servers.backend(RedisBackend.EMBEDDED).start();
    }

    static Scenarios.Scenario on(RedisNodes.Builder servers, boolean hasDefaults, Steps steps) {
        return () -> {
            try (Rivals rivals = new Rivals(servers, hasDefaults)) {
                steps.run(rivals);
            }
        };
    }

    static Scenarios.Scenario on(RedisNodes.Builder servers, Steps steps) {
        return on(servers, false, steps);
    }

    static Scenarios.Scenario onOneServer(Steps steps) {
        return on(RedisNodes.builder().nodes(1), steps);
    }

    RedisNode server() {
        return nodes.get(0);
    }

    /** Changes the options of the members that connect from now on. */
    void use(UnaryOperator<RedlockOptionsBuilder> engine, UnaryOperator<JedisOptionsBuilder> redis) {
        options = engine;
        login = redis;
    }

    /** Like {@link #use}, for options that only save time. Members with the defaults do without them. */
    void tune(UnaryOperator<RedlockOptionsBuilder> engine) {
        if (!hasDefaults) {
            options = engine;
        }
    }

    boolean hasDefaults() {
        return hasDefaults;
    }

    /** Returns the ttl of the members that connect from now on. */
    Duration ttl() {
        return builder().build().ttl();
    }

    private RedlockOptionsBuilder builder() {
        return options.apply(hasDefaults ? RedlockOptions.builder() : Engines.ttl(TTL));
    }

    Redlock member(String id) {
        return member(id, nodes.addresses());
    }

    Redlock member(String id, String addresses) {
        Redlock engine = JedisRedlock.connect(
                login.apply(Engines.at(addresses)).build(),
                builder().memberId(id).build());
        engines.add(engine);
        return Engines.connected(engine);
    }

    /** Returns links to the nodes over which a member is slower than its rival, which so gets a free key first. */
    NodeLinks farLinks() {
        NodeLinks far = nodes.links();
        links.add(far);
        far.delay(Duration.ofMillis(40));
        return far;
    }

    static LeaseRequest patient(Redlock engine, String... names) {
        return engine.request(names)
                .timeout(PATIENCE.multipliedBy(3))
                .retryCount(RedlockOptions.UNLIMITED)
                .autoExtend(true);
    }

    static CompletableFuture<Lease> waiter(Redlock engine) {
        return engine.acquireAsync(patient(engine, LOCK)).thenApply(Optional::orElseThrow);
    }

    static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits until the observer sees the claim, and fails if the waiter is done before. */
    static HeldLock awaitClaim(Redlock observer, Resource resource, Future<?> waiter) {
        return await().atMost(PATIENCE.multipliedBy(2))
                .failFast("the waiter is done beside the work", waiter::isDone)
                .ignoreExceptions()
                .pollInterval(Duration.ofMillis(50))
                .until(() -> observer.admin().holder(resource).orElseThrow(), HeldLock::isClaim);
    }

    /** The rival waits throughout the outage, and gets the lock only when the work has ended. */
    static void assertWorkOutlasts(Redlock worker, Redlock rival, Runnable outage) throws Exception {
        try (LongWork work = LongWork.under(worker, LOCK)) {
            work.lease().addListener((_, _) -> {}); // Work with a listener is lost at its deadline.
            CompletableFuture<Lease> waiter = waiter(rival);

            outage.run();

            work.awaitLoss();
            assertThat(awaitClaim(rival, Resource.lock(LOCK), waiter).memberId())
                    .isEqualTo(worker.options().memberId());
            await().atMost(PATIENCE.multipliedBy(2))
                    .failFast("the waiter is done beside the work", waiter::isDone)
                    .until(() -> rival.takeoverDelay().isEmpty());
            work.assertKeepsOut(waiter, worker.options().ttl().multipliedBy(3).dividedBy(2));
            work.end();
            assertThat(get(waiter).fencingToken()).isGreaterThan(work.lease().fencingToken());
            assertThat(worker.leases()).isZero();
        }
    }

    @Override
    public void close() {
        engines.forEach(Redlock::close);
        links.forEach(NodeLinks::close);
        nodes.close();
    }
}
