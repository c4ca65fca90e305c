// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease survives when one of three nodes dies soon after the grant. */
@Tag("thorough")
class MinorityLossTest {

    private static final Duration TTL = Duration.ofSeconds(3);
    private static final int LOCKS = 10;

    private final ModelCluster cluster = new ModelCluster(3);

    /** Locks that are extended automatically, on nodes of which each answers at its own speed. */
    private static List<Lease> hold(ModelCluster cluster, Member member, Random random) {
        for (int node = 0; node < 3; node++) {
            int slowest = 200_000 * (1 + node);
            member.link(node).delay(() -> 50_000 + random.nextInt(slowest));
        }
        List<Lease> held = new ArrayList<>();
        for (int i = 0; i < LOCKS; i++) {
            LeaseRequest request = member.redlock().request("lock-" + i).autoExtend(true);
            held.add(cluster.await(member.redlock().acquireAsync(request)).orElseThrow());
        }
        return held;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aNodeMayDieAtAnyMoment(int dying) {
        int locks = 0;
        for (long micros = 0; micros < TTL.toMillis() * 1000 / 2; micros += 20 + micros / 8) {
            ModelCluster fresh = new ModelCluster(3);
            Member member = fresh.member("a");
            List<Lease> held = hold(fresh, member, new Random(micros));

            fresh.pass(Duration.ofNanos(micros * 1000));
            member.link(dying).down(true);
            fresh.servers().get(dying).forget();
            fresh.pass(TTL.multipliedBy(2));

            assertThat(held)
                    .as("locks %d µs after the last grant", micros)
                    .allSatisfy(lease -> assertThat(lease.loss()).isEmpty());
            locks += held.size();
        }
        assertThat(locks).isGreaterThan(300);
    }

    @Test
    void healsANodeThatRefusedTheAcquisition() {
        Member member = cluster.member("a");
        Resource orders = Resource.lock("orders");
        cluster.servers().get(2).takeBy("rival", orders, Duration.ofMillis(10)); // the rival gives up at once
        LeaseRequest request = member.redlock().request("orders").autoExtend(true);
        Lease lease = cluster.await(member.redlock().acquireAsync(request)).orElseThrow();
        assertThat(cluster.servers().get(2).isHeldBy("a", orders, 0)).isFalse();

        cluster.pass(Duration.ofMillis(100));
        member.link(0).down(true);
        cluster.pass(TTL.multipliedBy(2));

        assertThat(lease.loss()).isEmpty();
    }

    @Test
    void aBriefLockCostsNoExtraRound() {
        Member member = cluster.member("a");
        LeaseRequest request = member.redlock().request("orders").autoExtend(true);

        for (int i = 0; i < LOCKS; i++) {
            Lease lease = cluster.await(member.redlock().acquireAsync(request)).orElseThrow();
            cluster.pass(Duration.ofMillis(5));
            cluster.await(lease.releaseAsync());
        }
        cluster.pass(TTL);

        assertThat(cluster.servers())
                .allSatisfy(server -> assertThat(server.count(Verb.EXTEND)).isZero());
    }

    @Test
    void oneOfTwoAdoptersGetsAFreshLease() {
        Member giver = cluster.member("giver");
        Member one = cluster.member("one");
        Member other = cluster.member("other");
        giver.link(2).delay(Duration.ofMillis(1)); // its grant is late
        one.link(1).delay(Duration.ofMillis(1));
        other.link(0).delay(Duration.ofMillis(1));
        Lease given = cluster.tryAcquire(giver, "orders").orElseThrow();
        cluster.pass(Duration.ofMillis(2));

        String handover = cluster.await(given.handoverAsync(TTL));
        var first = one.redlock().adoptAsync(handover, request -> request).toCompletableFuture();
        var second = other.redlock().adoptAsync(handover, request -> request).toCompletableFuture();
        cluster.pass(Duration.ofMillis(100));

        assertThat(List.of(first, second))
                .filteredOn(adopted -> !adopted.isCompletedExceptionally())
                .hasSize(1);
    }
}
