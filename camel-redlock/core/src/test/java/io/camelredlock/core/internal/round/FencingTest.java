// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Fencing tokens grow with every grant (S-F1 to S-F5). */
class FencingTest {

    private static final Resource ORDERS = Resource.lock("orders");

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a");

    private Lease acquire() {
        Lease lease = cluster.tryAcquire(a, "orders").orElseThrow();
        cluster.await(lease.releaseAsync());
        return lease;
    }

    @Test
    void everyGrantHasAGreaterTokenAndKeepsIt() {
        long before = 0;

        for (int grant = 0; grant < 100; grant++) {
            Lease lease = cluster.tryAcquire(a, "orders").orElseThrow();
            long token = lease.fencingToken();
            cluster.await(lease.extendAsync(Duration.ofSeconds(3)));

            assertThat(token).isGreaterThan(before);
            assertThat(lease.fencingToken()).isEqualTo(token);
            before = token;
            cluster.await(lease.releaseAsync());
        }
    }

    @Test
    void equalCountersNeedNoSecondRound() {
        acquire();

        assertThat(cluster.servers().get(0).count(Verb.EXTEND)).isZero();
    }

    @Test
    void unequalCountersAreRaisedBeforeTheLeaseIsHeld() {
        long ahead = cluster.time().wallMillis() * 1024 + 1_000_000;
        cluster.servers().get(1).setCounter(ORDERS, ahead);

        Lease lease = acquire();

        assertThat(lease.fencingToken()).isEqualTo(ahead + 1);
        assertThat(cluster.servers().stream()
                        .mapToLong(server -> server.count(Verb.EXTEND))
                        .sum())
                .isPositive();
        assertThat(acquire().fencingToken()).isEqualTo(ahead + 2);
    }

    @Test
    void theFirstExtensionThatReachesANodeRaisesItsCounter() {
        Lease lease = cluster.tryAcquire(a, "orders").orElseThrow();
        cluster.pass(Duration.ofMillis(10));
        cluster.servers().get(2).setCounter(ORDERS, 1);

        cluster.await(lease.extendAsync(Duration.ofSeconds(3)));
        cluster.pass(Duration.ofMillis(10));

        assertThat(cluster.servers())
                .allMatch(server -> server.isHeldBy(a.redlock().options().memberId(), ORDERS, lease.fencingToken()));
    }

    @Test
    void aQuorumThatLostItsCountersStillGrantsGreaterTokens() {
        long before = acquire().fencingToken();
        cluster.servers().get(0).forget();
        cluster.servers().get(1).forget();
        Member restarted = cluster.member("b");
        LeaseRequest patient = restarted.redlock().request("orders").timeout(Duration.ofSeconds(4));

        Lease lease = cluster.await(restarted.redlock().acquireAsync(patient), Duration.ofSeconds(4))
                .orElseThrow();

        assertThat(lease.fencingToken()).isGreaterThan(before);
    }

    @Test
    void severalResourcesHaveATokenEach() {
        Lease lease = cluster.tryAcquire(a, "orders", "stock").orElseThrow();

        assertThatThrownBy(lease::fencingToken).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> lease.fencingToken("other"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("other");
        assertThat(lease.fencingToken("stock")).isPositive();
    }

    @Test
    void withoutFencingTheTokenIsRefused() {
        Member plain = cluster.member("p", RedlockOptions.builder().fencing(false));

        Lease lease = cluster.tryAcquire(plain, "plain").orElseThrow();

        assertThatThrownBy(lease::fencingToken)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("fencing");
    }
}
