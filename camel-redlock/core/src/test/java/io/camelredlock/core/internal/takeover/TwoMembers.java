// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Metrics;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Two members on model servers. Both have watched the servers for longer than any lease lasts. */
final class TwoMembers {

    static final Resource ORDERS = Resource.lock("orders");

    /** With default options. */
    static final Duration LONGEST_HOLD = ms(20_102);

    final ModelCluster cluster;
    final Member a;
    final Member b;

    TwoMembers(int nodes) {
        this(nodes, Duration.ofSeconds(10), Metrics.NONE);
    }

    /** The metrics are those of {@link #b}. */
    TwoMembers(int nodes, Duration ttl, Metrics metrics) {
        cluster = new ModelCluster(nodes);
        a = cluster.member("a", RedlockOptions.builder().ttl(ttl));
        b = cluster.member("b", RedlockOptions.builder().ttl(ttl), metrics);
        eachServer(server -> server.longest(a.redlock().options().longestMaxTtl()));
        pass(30_000);
    }

    static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }

    void pass(long millis) {
        cluster.pass(ms(millis));
    }

    void eachServer(Consumer<ModelServer> action) {
        cluster.servers().forEach(action);
    }

    void stepClocks(long millis) {
        eachServer(server -> server.stepClock(ms(millis)));
    }

    /** Writes the marker, as some third member would. */
    static void mark(ModelServer server) {
        server.mark(server.check().incarnation(), "third");
    }

    static void cut(Member member, boolean isCut) {
        member.links().forEach(link -> link.down(isCut));
    }

    /** The servers do not answer {@link #b} for so long. */
    void pause(long millis) {
        b.links().forEach(ModelNode::freeze);
        pass(millis);
        b.links().forEach(ModelNode::thaw);
        pass(10);
    }

    CompletableFuture<Optional<Lease>> request(Member member, String name) {
        return member.redlock()
                .acquireAsync(member.redlock().request(name).autoExtend(true).timeout(Duration.ofHours(1)));
    }

    Lease acquire(Member member, String name) {
        return cluster.await(request(member, name), ms(90_000)).orElseThrow();
    }

    /** Lets {@link #a} acquire {@link #ORDERS} and cuts it off, so that it holds the lock until its deadline. */
    Lease holdAndCutOff() {
        Lease lease = acquire(a, "orders");
        pass(1);
        cut(a, true);
        return lease;
    }

    /** How long {@link #b} needs for the lock. It then releases it. */
    Duration timeToAcquire(String name) {
        long start = cluster.time().nanos();
        Lease lease = acquire(b, name);
        Duration took = Duration.ofNanos(cluster.time().nanos() - start);
        cluster.await(lease.releaseAsync());
        return took;
    }
}
