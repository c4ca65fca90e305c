// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelNode;
import io.camelredlock.core.model.ModelServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes whose clocks are set back by an hour, so that each grant there has an hour more to live. */
class ClockSetBackTest {

    private static final Resource ORDERS = Resource.lock("orders");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofSeconds(3);
    private static final Duration ONE_WAIT = LONGEST.plusSeconds(1);

    /** One maxTtl until the key is gone, another that the next holder waits, and the drift of both. */
    private static final Duration TWO_WAITS = LONGEST.multipliedBy(2).plusSeconds(2);

    private static CompletableFuture<Optional<Lease>> acquire(Member member) {
        LeaseRequest request =
                member.redlock().request("orders").autoExtend(true).timeout(HOUR);
        return member.redlock().acquireAsync(request).toCompletableFuture();
    }

    private static void setBack(ModelCluster cluster) {
        cluster.servers().forEach(server -> server.longest(LONGEST));
        List<ModelServer> two = cluster.servers().subList(0, 2);
        two.forEach(server -> server.stepClock(HOUR.negated()));
        assertThat(two).allMatch(server -> server.timeLeft(ORDERS).orElseThrow().compareTo(HOUR) > 0);
    }

    @ParameterizedTest
    @EnumSource(Takeover.class)
    void theLockOfACrashedHolderIsFreeAfterTheLongestTtl(Takeover takeover) {
        ModelCluster cluster = new ModelCluster(3, takeover);
        Member a = cluster.member("a");
        Member b = cluster.member("b");
        cluster.pass(LONGEST);
        Lease lease = cluster.await(acquire(a), TWO_WAITS).orElseThrow();
        a.links().forEach(link -> link.down(true));
        a.links().forEach(ModelNode::leave);
        setBack(cluster);

        CompletableFuture<Optional<Lease>> next = acquire(b);
        cluster.time()
                .afterEach(() -> assertThat(next.isDone() && lease.isValid())
                        .as("two hold")
                        .isFalse());

        // Strict takeover waits after every grant, so also after this one.

        assertThat(cluster.await(next, takeover == Takeover.STRICT ? TWO_WAITS : ONE_WAIT))
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource(Takeover.class)
    void aLivingHolderStaysAndTheNextOneWaitsOnce(Takeover takeover) {
        ModelCluster cluster = new ModelCluster(3, takeover);
        Member a = cluster.member("a");
        cluster.pass(LONGEST);
        Lease lease = cluster.await(acquire(a), TWO_WAITS).orElseThrow();
        setBack(cluster);

        CompletableFuture<Optional<Lease>> next = acquire(cluster.member("b"));
        cluster.pass(LONGEST.multipliedBy(3));

        assertThat(lease.isValid()).isTrue();
        assertThat(next).isNotDone();
        cluster.await(lease.releaseAsync());
        assertThat(cluster.await(next, TWO_WAITS)).isPresent();
        cluster.await(next.join().orElseThrow().releaseAsync());
        cluster.pass(LONGEST.multipliedBy(2));
        if (takeover != Takeover.STRICT) {
            assertThat(cluster.await(acquire(a))).as("without a wait").isPresent();
        }
    }
}
