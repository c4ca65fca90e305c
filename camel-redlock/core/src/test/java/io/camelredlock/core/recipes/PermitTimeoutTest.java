// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.core.model.ModelCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The timeout of a permit runs on the engine's timers, which are virtual here. */
class PermitTimeoutTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Redlock holder = cluster.member("holder").redlock();
    private final Redlock waiter = cluster.member("waiter").redlock();

    private static CompletableFuture<Optional<Lease>> ask(Redlock member) {
        return new Permits(member, 1)
                .acquireAsync(member.request("partner").timeout(TIMEOUT).autoExtend(true), Runnable::run);
    }

    @Test
    void aWaiterGivesUpWhenTheEnginesTimeHasPassed() {
        assertThat(cluster.await(ask(holder))).isPresent();
        CompletableFuture<Optional<Lease>> permit = ask(waiter);

        cluster.pass(TIMEOUT.minusMillis(1));
        assertThat(permit).isNotDone();
        cluster.pass(Duration.ofMillis(5));
        assertThat(permit).isCompletedWithValue(Optional.empty());
    }

    @Test
    void aServedCallerLeavesNoTimer() {
        cluster.await(cluster.await(ask(holder)).orElseThrow().releaseAsync());
        cluster.pass(Duration.ofSeconds(10));

        assertThat(cluster.time().timers()).isZero();
    }

    @Test
    void aWaiterNeedsNoTimerToLearnThatTheEngineHasClosed() {
        assertThat(cluster.await(ask(holder))).isPresent();
        CompletableFuture<Optional<Lease>> permit = ask(waiter);
        cluster.pass(Duration.ofMillis(100));

        waiter.close();

        assertThat(cluster.awaitFailure(permit)).isInstanceOf(RedlockClosedException.class);
    }
}
