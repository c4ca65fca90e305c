// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static io.camelredlock.core.internal.lease.DoubtScene.cut;
import static io.camelredlock.core.internal.lease.DoubtScene.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that ends during an outage spares the next holder its takeover wait (S-J3). */
@ExtendWith(MutedLog.class)
final class LateReleaseTest {

    private DoubtScene scene = new DoubtScene(1);

    /** The work ends while its lease is valid, in doubt, or claimed. */
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 15", "1, 50", "3, 1", "3, 15", "3, 50"})
    void theNextHolderBeginsSoonAfterTheOutage(int nodes, int workSeconds) {
        scene = new DoubtScene(nodes);
        Lease lease = scene.work();
        CompletableFuture<Optional<Lease>> rival = waiter(scene.rival);
        scene.outage(true);
        scene.pass(workSeconds);
        lease.releaseAsync();
        scene.pass(300);

        scene.outage(false);

        assertThat(scene.within(2, rival).fencingToken()).isGreaterThan(lease.fencingToken());
    }

    /** S-J10. The rival returns first, and has begun to wait when the release of the attempt arrives. */
    @Test
    void anAttemptWhoseReplyTheOutageSwallowsLeavesNoWaitBehind() {
        scene = new DoubtScene(1, Takeover.ROLL_CALL, RedlockOptions.builder());
        scene.worker.link(0).loseReplies(true);
        CompletableFuture<Optional<Lease>> unheard = scene.worker
                .redlock()
                .acquireAsync(DoubtScene.request(scene.worker).timeout(Duration.ZERO));
        scene.outage(true);
        scene.worker.link(0).loseReplies(false);
        assertThat(scene.cluster.holders("stock")).isOne();
        CompletableFuture<Optional<Lease>> rival = waiter(scene.rival);

        scene.pass(40);
        cut(scene.rival, false);
        scene.pass(5);
        assertThat(scene.cluster.holders("stock")).isOne();
        assertThat(rival).isNotDone();
        assertThat(unheard).isCompletedExceptionally();

        cut(scene.worker, false);

        assertThat(scene.within(2, rival).isValid()).isTrue();
    }

    @Test
    void aClaimThatHasReachedTheNodeLeavesNoWaitBehind() {
        Lease lease = scene.work();
        CompletableFuture<Optional<Lease>> rival = waiter(scene.rival);
        scene.outage(true);
        scene.pass(50);
        scene.outage(false);
        scene.pass(3);
        assertThat(rival).isNotDone();

        lease.releaseAsync();

        assertThat(scene.within(2, rival).isValid()).isTrue();
    }

    @Test
    void anOvertakenHolderDoesNotReleaseItsSuccessor() {
        Lease lease = scene.work();
        cut(scene.worker, true);
        Lease successor = scene.within(12, waiter(scene.rival));
        lease.releaseAsync();

        cut(scene.worker, false);
        scene.pass(30);

        assertThat(successor.isValid()).isTrue();
        assertThat(scene.cluster.servers().getFirst().count(Verb.RESUME)).isOne();
    }

    @Test
    void aReleaseInTimeCostsNoFurtherCommand() {
        scene.work().releaseAsync();
        scene.pass(30);

        assertThat(scene.cluster.servers().getFirst().count(Verb.RESUME)).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderLeadsAgainSoonButNotBesideItsOwnWork(boolean hasWork) {
        AtomicBoolean works = new AtomicBoolean(hasWork);
        LeaderElection election = scene.worker.redlock().election("orders", new ElectionListener() {});
        if (hasWork) {
            election.keepOthersOutWhile(works::get, Duration.ofMinutes(5));
        }
        election.start();
        scene.pass(1);
        scene.outage(true);
        scene.pass(40);
        scene.outage(false);
        scene.pass(3);
        assertThat(election.isLeader()).isNotEqualTo(hasWork);

        works.set(false);
        scene.pass(3);

        assertThat(election.isLeader()).isTrue();
    }
}
