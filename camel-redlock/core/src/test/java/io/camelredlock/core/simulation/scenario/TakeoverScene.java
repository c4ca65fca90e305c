// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Three nodes, a holder and a waiter. Both members have the same ttl, default options otherwise, and have run for a
 * while.
 */
final class TakeoverScene {

    private static final Duration LONGEST = Duration.ofSeconds(90);

    private final ModelCluster cluster = new ModelCluster(3);
    private final long ttlMillis;
    private final ModelCluster.Member holder;
    private final ModelCluster.Member waiter;

    TakeoverScene(long ttlMillis) {
        this.ttlMillis = ttlMillis;
        servers().forEach(server -> server.longest(RedlockOptions.LONGEST_MIXED_TTL));
        holder = cluster.member("holder", RedlockOptions.builder().ttl(Duration.ofMillis(ttlMillis)));
        waiter = cluster.member("waiter", RedlockOptions.builder().ttl(Duration.ofMillis(ttlMillis)));
        pass(30_100);
    }

    long ttlMillis() {
        return ttlMillis;
    }

    ModelCluster.Member holder() {
        return holder;
    }

    ModelCluster.Member waiter() {
        return waiter;
    }

    List<ModelServer> servers() {
        return cluster.servers();
    }

    ModelServer server(int node) {
        return servers().get(node);
    }

    void pass(long millis) {
        cluster.pass(Duration.ofMillis(millis));
    }

    void cut(ModelCluster.Member member, boolean isDown) {
        member.links().forEach(link -> link.down(isDown));
    }

    /** Steps the clocks of all nodes. */
    void step(long millis) {
        servers().forEach(server -> server.stepClock(Duration.ofMillis(millis)));
    }

    /** Writes the marker, as a third member would. */
    void mark(ModelServer server) {
        server.mark(server.check().incarnation(), "third");
    }

    CompletableFuture<Optional<Lease>> ask(ModelCluster.Member member, String name) {
        return member.redlock()
                .acquireAsync(member.redlock().request(name).autoExtend(true).timeout(LONGEST));
    }

    /** The holder takes the lock and keeps extending it. */
    Lease hold() {
        Lease lease = cluster.await(ask(holder, "lock"), LONGEST).orElseThrow();
        pass(1_200);
        return lease;
    }

    void extend(Lease lease) {
        cluster.await(lease.extendAsync(Duration.ofMillis(ttlMillis)));
    }

    void force() {
        cluster.await(waiter.redlock().forceReleaseAsync(Resource.lock("lock")));
    }

    /** The waiter makes a single attempt, which gives up because it would have to wait. */
    void giveUpOnce() {
        LeaseRequest once = waiter.redlock().request("lock").timeout(Duration.ZERO);
        assertThat(cluster.awaitFailure(waiter.redlock().acquireAsync(once)))
                .isInstanceOf(TakeoverPendingException.class);
        pass(1);
    }

    /** The waiter acquires and releases. Returns how long it took to acquire. */
    long millisToAcquire(String name) {
        long start = cluster.time().nanos();
        Lease lease = cluster.await(ask(waiter, name), LONGEST).orElseThrow();
        long millis = (cluster.time().nanos() - start) / 1_000_000;
        cluster.await(lease.releaseAsync());
        return millis;
    }

    /** Asserts that the lease is valid now, and that the waiter gets the lock only after it has ended. */
    void assertOutwaits(Lease lease) {
        assertOutwaits(lease, ask(waiter, "lock"));
    }

    void assertOutwaits(Lease lease, CompletableFuture<Optional<Lease>> next) {
        assertThat(lease.isValid())
                .as("the holder holds after the faults, with a ttl of %d ms", ttlMillis)
                .isTrue();
        assertThat(cluster.await(next, LONGEST)).isPresent();
        assertThat(lease.isValid())
                .as("two hold at once, with a ttl of %d ms", ttlMillis)
                .isFalse();
    }
}
