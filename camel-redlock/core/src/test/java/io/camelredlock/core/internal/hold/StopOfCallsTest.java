// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static java.util.concurrent.Executors.callable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** The engine's part of a graceful stop: for which calls it waits, for how long, and which it refuses. */
final class StopOfCallsTest extends StoppingEngine {

    @Test
    void theBeginningWaitsForARunningCallAndItsCommitButNotForALaterCall() throws Exception {
        ThreadLocks.Entry running = enter("running");
        ThreadLocks.Entry commit = running.keep();
        Future<?> stop = elsewhere(callable(() -> locks.beginStop(TIMEOUT)));
        ThreadLocks.Entry later = elsewhere(() -> enter("later")).get();

        assertStillWaits(stop);
        running.close();
        assertStillWaits(stop);
        commit.close();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThat(later.lease().isValid()).isTrue();
    }

    @Test
    void aCallThatOutlastsTheBeginningKeepsItsLeaseWhileTheElectionsEnd() throws Exception {
        LeaderElection election = redlock.election("reports", new ElectionListener() {});
        election.start();
        Lease lease = enter("running").lease();
        Future<?> stop = elsewhere(callable(() -> locks.beginStop(TIMEOUT)));
        assertThat(election.isLeader()).isTrue();

        assertEndsAtTimeout(stop);

        time.pass(TIMEOUT);
        assertThat(election.isLeader()).isFalse();
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void aCallThatOutlastsTheDrainIsNeverReleased() throws Exception {
        Lease lease = enter("running").lease();

        assertEndsAtTimeout(elsewhere(callable(() -> locks.drain(TIMEOUT))));
        assertThat(lease.isValid()).isFalse();
        redlock.close();

        assertThat(node.executed).contains(Verb.EXTEND).doesNotContain(Verb.RELEASE);
    }

    @Test
    void theDrainAdmitsOnlyThreadsForWhichItWaitsAnyway() throws Exception {
        locks.beginStop(TIMEOUT);
        ThreadLocks.Entry later = enter("later");
        Future<?> stop = elsewhere(callable(() -> locks.drain(TIMEOUT)));

        assertThatThrownBy(elsewhere(() -> enter("new"))::get).hasCauseExactlyInstanceOf(RedlockClosedException.class);
        ThreadLocks.Entry nested = enter("nested");
        later.close();
        assertStillWaits(stop);
        nested.close();

        assertThat(stop).succeedsWithin(PATIENCE);
        assertThatThrownBy(() -> enter("new")).isExactlyInstanceOf(RedlockClosedException.class);
        assertThat(redlock.leases()).isZero();
    }

    @Test
    void theStopWaitsNeitherForItsOwnThreadNorForAnUnlock() {
        redlock.lock("for-ever").lock();

        assertThat(elsewhere(() -> {
                    enter("stopping");
                    locks.drain(TIMEOUT);
                    return true;
                }))
                .succeedsWithin(PATIENCE);
        redlock.close();

        assertThat(node.executed).doesNotContain(Verb.RELEASE);
    }

    @Test
    void onlyWorkThatHasSeenTheStopLosesItsResultAndItsNextLock() throws Exception {
        locks.beginStop(TIMEOUT);

        assertThat(redlock.<Boolean>use(redlock.request("order"), (lease, signal) -> lease.isValid()))
                .isTrue();
        assertThatThrownBy(() -> redlock.use(redlock.request("order"), (lease, signal) -> signal.isAborted()))
                .isExactlyInstanceOf(LeaseLostException.class);

        assertThatThrownBy(() -> enter("order")).isExactlyInstanceOf(RedlockClosedException.class);
        assertThat(elsewhere(() -> enter("order"))).succeedsWithin(PATIENCE);
    }

    @Test
    void aLoopUnderUseEndsOneTtlAfterItsFirstQuestion() {
        locks.beginStop(TIMEOUT);

        assertThatThrownBy(() -> redlock.use(redlock.request("feed"), (lease, signal) -> {
                    time.pass(TIMEOUT);
                    assertThat(lease.isValid()).isTrue();
                    time.pass(TTL.minus(MOMENT));
                    assertThat(lease.isValid()).isTrue();
                    time.pass(MOMENT);
                    assertThat(lease.isValid()).isFalse();
                    assertThat(lease.remaining()).isPositive();
                    return true;
                }))
                .isExactlyInstanceOf(LeaseLostException.class);
    }

    @Test
    void aStandbyThatWaitsIsRefusedAfterOneTtl() {
        Future<?> standby = elsewhere(() -> enter(PromptNode.TAKEN));
        locks.beginStop(TIMEOUT);

        time.pass(TTL);
        assertThat(redlock.waiters()).isOne();
        time.pass(Duration.ofSeconds(1));

        assertThat(standby)
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseExactlyInstanceOf(RedlockClosedException.class);
    }

    @Test
    void aThreadThatKeepsTryingIsAStandbyOnlyWhileItHoldsNothing() throws Exception {
        locks.beginStop(TIMEOUT);
        ThreadLocks.Entry own = enter("own");
        assertThat(redlock.tryAcquire(PromptNode.TAKEN)).isEmpty();
        time.pass(TIMEOUT);
        assertThat(redlock.tryAcquire(PromptNode.TAKEN)).isEmpty();
        own.close();

        time.pass(TTL.plus(MOMENT));

        assertThat(redlock.tryAcquire(PromptNode.TAKEN)).isEmpty();
        assertThatThrownBy(() -> redlock.tryAcquire(PromptNode.TAKEN))
                .isExactlyInstanceOf(RedlockClosedException.class);
    }

    private void assertEndsAtTimeout(Future<?> stop) throws InterruptedException {
        time.pass(TIMEOUT.minus(MOMENT));
        assertStillWaits(stop);
        time.pause(MOMENT);
        assertThat(stop).succeedsWithin(PATIENCE);
    }

    private ThreadLocks.Entry enter(String lock) throws InterruptedException {
        return locks.enter(redlock.request(lock)
                        .timeout(TIMEOUT)
                        .retryCount(RedlockOptions.UNLIMITED)
                        .autoExtend(true))
                .get(0);
    }
}
