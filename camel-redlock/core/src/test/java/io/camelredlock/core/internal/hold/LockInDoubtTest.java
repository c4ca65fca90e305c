// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.simulation.MutedLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A {@link Lock} in an outage. A lease is in doubt 10 s after its member was cut off. */
@ExtendWith(MutedLog.class)
@SuppressWarnings("LockNotBeforeTry") // The tests are about the unlock.
final class LockInDoubtTest extends BlockingScene {

    private final Lock lock = redlock.lock("stock");

    @Test
    void unlockPausesUntilRedisShowsThatNobodyHasComeBetween() throws Throwable {
        play(() -> {
            lock.lock();
            double began = now();
            cutOffFor(20);
            pass(12);

            lock.unlock();

            assertThat(now() - began).isBetween(20.0, 21.0);
        });
    }

    @Test
    void unlockThrowsAfterAnotherHolder() throws Throwable {
        play(() -> {
            lock.lock();
            cutOffFor(20);
            CompletableFuture<Lease> rival = rivalAsks("stock");
            pass(12);
            after(0, () -> rival.resultNow().releaseAsync());

            assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
        });
    }

    @Test
    void unlockThrowsIfTheProofTakesTooLong() throws Throwable {
        play(() -> {
            lock.lock();
            double began = now();
            cutOffFor(60);
            pass(12);

            assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);

            assertThat(now() - began).isBetween(35.0, 41.0);
        });
    }

    @Test
    void aLostLockKeepsOthersOutUntilItsUnlock() throws Throwable {
        play(() -> {
            lock.lock();
            CompletableFuture<Lease> rival = rivalAsks("stock");
            restartEmpty();
            pass(120);
            assertThat(rival).isNotDone();

            assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
            pass(2);

            assertThat(rival).isDone();
        });
    }

    /**
     * Spring Integration's leader calls {@code tryLock} and {@code unlock} twice a second, and leads until one throws.
     */
    @Test
    void aHeartbeatThatIsCutOffFailsBeforeTheSuccessorBegins() throws Throwable {
        play(() -> {
            lock.lock();
            CompletableFuture<Double> successorBegan = rivalAsks("stock").thenApply(_ -> now());
            cutOffFor(60);

            assertThatThrownBy(() -> {
                        while (lock.tryLock(500, TimeUnit.MILLISECONDS)) {
                            lock.unlock();
                            pass(1);
                        }
                    })
                    .isInstanceOf(LeaseLostException.class);
            assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
            double steppedDown = now();
            pass(5);

            assertThat(steppedDown).as("at most one beat late").isLessThan(successorBegan.resultNow() + 1);
        });
    }

    enum Again {
        LOCK,
        TRY_LOCK,
        TRY_LOCK_FOR_A_MINUTE
    }

    @ParameterizedTest
    @EnumSource
    void theOwnersNextLockEndsTheDoubtAndTheClaim(Again call) throws Throwable {
        play(() -> {
            lock.lock();
            lock.lock();
            cutOffFor(15);
            pass(12);
            double asked = now();

            assertThatThrownBy(() -> lockAgain(call)).isInstanceOf(LeaseLostException.class);

            assertThat(now()).isEqualTo(asked);
            pass(4);
            CompletableFuture<Lease> rival = rivalAsks("stock");
            pass(5);
            assertThat(rival).isDone();
            lock.unlock();
            assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
        });
    }

    private void lockAgain(Again call) throws InterruptedException {
        switch (call) {
            case LOCK -> lock.lock();
            case TRY_LOCK -> assertThat(lock.tryLock()).isTrue();
            case TRY_LOCK_FOR_A_MINUTE ->
                assertThat(lock.tryLock(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void aCallAroundTheLockKeepsTheClaim() throws Throwable {
        play(() -> assertThatThrownBy(() -> redlock.use(redlock.request("stock"), (_, _) -> {
                    lock.lock();
                    CompletableFuture<Lease> rival = rivalAsks("stock");
                    restartEmpty();
                    pass(15);
                    assertThatThrownBy(lock::tryLock).isInstanceOf(LeaseLostException.class);
                    pass(60);
                    return assertThat(rival).isNotDone();
                }))
                .isInstanceOf(LeaseLostException.class));
    }

    @Test
    void theClaimOfAThreadThatHasEndedEndsToo() throws Throwable {
        play(() -> {
            lock.lock();
            restartEmpty();
            pass(60);
            assertThat(redlock.leases()).as("claims").isOne();
        });
        play(() -> assertThat(redlock.leases()).isZero());
    }
}
