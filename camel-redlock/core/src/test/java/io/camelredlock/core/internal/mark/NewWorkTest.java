// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.services.Marks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A worker skips the read only if nobody can have finished its key (S-W7), or if a grant shows its mark (S-W8). */
class NewWorkTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member a = cluster.member("a");
    private final Member b = cluster.member("b");

    @Test
    void aKeyIsNewWhileANodeIsDown() {
        a.link(0).down(true);

        assertThat(marks(a).isNew(lease(a))).isTrue();
    }

    @Test
    void aMarkWithoutAnEarlierLeaseMakesTheWorkerRead() {
        cluster.await(marks(a).writeAsync("1", 0));

        assertThat(marks(b).isNew(lease(b))).isFalse();
    }

    /** Neither node that grants to b has the mark at that moment, although a has finished before b holds the lease. */
    @Test
    void oneNodeThatGrantedTheKeyBeforeMakesTheWorkerRead() {
        a.link(0).down(true);
        Lease first = lease(a);
        b.link(1).freeze();
        b.link(2).down(true);
        CompletableFuture<Optional<Lease>> second = acquire(b);
        cluster.pass(Duration.ofMillis(10));

        a.link(0).down(false);
        a.link(1).down(true);
        cluster.await(marks(a).writeAsync("1", 0));
        a.link(1).down(false);
        cluster.await(first.releaseAsync());
        b.link(1).thaw();

        assertThat(marks(b).isNew(cluster.await(second).orElseThrow())).isFalse();
        assertThat(cluster.await(marks(b).readAsync("1"))).isPresent();
    }

    @Test
    void aWorkerThatFinishesDuringATakeoverWaitIsNotRepeated() {
        Lease first = lease(a);
        cluster.servers().forEach(ModelServer::forget);
        CompletableFuture<Optional<Lease>> second = acquire(b);
        cluster.pass(Duration.ofMillis(10));

        assertThat(first.isValid()).isTrue();
        cluster.await(marks(a).writeAsync("1", 0));

        assertThat(marks(b).isNew(cluster.await(second, MINUTE).orElseThrow())).isFalse();
        assertThat(cluster.await(marks(b).readAsync("1"))).isPresent();
    }

    @Test
    void aMarkOnOneGrantingNodeCountsAndIsRepaired() {
        a.link(0).down(true);
        cluster.await(marks(a).writeAsync("1", 0));
        b.link(2).down(true);

        assertThat(marks(b).isMarked(lease(b))).isTrue();

        cluster.pass(Duration.ofMillis(10));
        assertThat(cluster.servers().get(0).markOf(new Resource(Resource.Space.MARK, "orders:1")))
                .isPresent();
    }

    private Lease lease(Member member) {
        return cluster.await(acquire(member)).orElseThrow();
    }

    private static CompletableFuture<Optional<Lease>> acquire(Member member) {
        return member.redlock().acquireAsync(marks(member).request("1").timeout(MINUTE));
    }

    private static Marks marks(Member member) {
        return member.redlock().marks("orders", Duration.ofDays(7));
    }
}
