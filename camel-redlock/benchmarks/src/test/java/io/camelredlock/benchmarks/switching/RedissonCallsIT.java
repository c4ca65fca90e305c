// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks.switching;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.benchmarks.clients.Engine;
import io.camelredlock.core.Holder;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RSemaphore;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Makes each of Redisson's calls beside the counterpart that the manual names for it. The tests share their clients, so
 * each uses lock names of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RedissonCallsIT {

    private static final Duration BRIEFLY = Duration.ofMillis(50);

    private final RedisNodes redis = RedisNodes.start(1);
    private final RedissonClient redisson = connectRedisson();
    private final RedissonClient otherRedisson = connectRedisson();
    private final Redlock redlock = connectRedlock();
    private final Redlock otherRedlock = connectRedlock();

    @AfterAll
    void close() {
        redlock.close();
        otherRedlock.close();
        redisson.shutdown();
        otherRedisson.shutdown();
        redis.close();
    }

    @Test
    void bothLocksBelongToAThreadAndReEnter() throws Exception {
        assertReEnters(redisson.getLock("plain"), otherRedisson.getLock("plain"));
        assertReEnters(redlock.lock("plain"), otherRedlock.lock("plain"));
    }

    private static void assertReEnters(Lock mine, Lock ofOtherMember) throws InterruptedException {
        mine.lock();
        try {
            assertThat(mine.tryLock()).isTrue();
            mine.unlock();
            assertThat(ofOtherMember.tryLock(BRIEFLY.toMillis(), MILLISECONDS)).isFalse();
            assertThat(CompletableFuture.supplyAsync(mine::tryLock))
                    .succeedsWithin(PATIENCE)
                    .isEqualTo(false);
        } finally {
            mine.unlock();
        }
        assertThatThrownBy(mine::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThat(ofOtherMember.tryLock(PATIENCE.toMillis(), MILLISECONDS)).isTrue();
        ofOtherMember.unlock();
    }

    @Test
    void aLeaseTimeAndMaxHoldEndALockWhoseWorkGoesOn() throws Exception {
        RLock theirs = redisson.getLock("limited");
        assertThat(theirs.tryLock(0, BRIEFLY.toMillis(), MILLISECONDS)).isTrue();
        await().until(() -> !theirs.isLocked());
        assertThatThrownBy(theirs::unlock).isInstanceOf(IllegalMonitorStateException.class);

        LeaseRequest limited =
                redlock.request("limited").ttl(Duration.ofSeconds(1)).maxHold(BRIEFLY);
        assertThatThrownBy(() -> redlock.use(limited, (lease, signal) -> {
                    await().until(() -> !lease.isValid());
                    return "too late";
                }))
                .isInstanceOf(LeaseLostException.class);
    }

    @Test
    void theTtlCannotStandForALongLeaseTime() {
        LeaseRequest forAMinute = redlock.request("long").ttl(Duration.ofMinutes(1));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> redlock.acquire(forAMinute))
                .withMessageContaining("maxTtl");
    }

    @Test
    void onlyRedissonsAsynchronousLockReEnters() throws Exception {
        RLock theirs = redisson.getLock("async");
        theirs.lockAsync().get();
        assertThat(theirs.tryLockAsync().get()).isTrue();

        LeaseRequest request = redlock.request("async").autoExtend(true);
        Lease ours = redlock.acquireAsync(request).get().orElseThrow();
        assertThat(redlock.acquireAsync(request.timeout(BRIEFLY)).get()).isEmpty();
        assertThat(ours.releaseAsync()).succeedsWithin(PATIENCE);
        assertThat(holderOf("async")).isEmpty();
    }

    @Test
    void afterAForcedReleaseOnlyOurNextHolderWaits() throws Exception {
        RLock theirs = otherRedisson.getLock("forced");
        redisson.getLock("forced").lock();
        assertThat(theirs.isLocked()).isTrue();
        assertThat(theirs.forceUnlock()).isTrue();
        assertThat(theirs.tryLock()).isTrue();

        Lease ours = redlock.acquire(redlock.request("forced")).orElseThrow();
        assertThat(holderOf("forced")).isPresent();
        assertThat(otherRedlock.forceRelease(Resource.lock("forced")).wasHeld()).isTrue();
        assertThatThrownBy(otherRedlock.lock("forced")::tryLock).isInstanceOf(TakeoverPendingException.class);
        ours.abandon();
    }

    @Test
    void bothTokensRiseWithEachHolder() throws Exception {
        RFencedLock theirs = redisson.getFencedLock("fenced");
        long theirFirst = theirs.lockAndGetToken();
        theirs.unlock();
        assertThat(theirs.lockAndGetToken()).isGreaterThan(theirFirst);

        long ourFirst = tokenOf("fenced");
        assertThat(tokenOf("fenced")).isGreaterThan(ourFirst);
    }

    @Test
    void bothTakeSeveralLocksOrNone() throws Exception {
        otherRedisson.getLock("b").lock();
        assertThat(redisson.getMultiLock(redisson.getLock("a"), redisson.getLock("b"))
                        .tryLock())
                .isFalse();
        assertThat(otherRedisson.getLock("a").isLocked()).isFalse();

        assertThat(otherRedlock.acquire(otherRedlock.request("b"))).isPresent();
        assertThat(redlock.tryUse(redlock.request("a", "b").timeout(BRIEFLY), (lease, signal) -> "ran"))
                .isEmpty();
        assertThat(otherRedlock.acquire(otherRedlock.request("a"))).isPresent();
    }

    @Test
    void aPermitIsALeaseThatOnlyItsHolderReturns() throws Exception {
        RSemaphore theirs = redisson.getSemaphore("partner");
        theirs.trySetPermits(2);
        assertThat(List.of(theirs.tryAcquire(), theirs.tryAcquire(), theirs.tryAcquire()))
                .containsExactly(true, true, false);
        otherRedisson.getSemaphore("partner").release();
        assertThat(theirs.tryAcquire()).isTrue();

        Permits ours = new Permits(redlock, 2);
        LeaseRequest request = redlock.request("partner").autoExtend(true);
        Lease first = ours.acquire(request).orElseThrow();
        assertThat(ours.acquire(request)).isPresent();
        assertThat(ours.acquire(request.timeout(BRIEFLY))).isEmpty();
        first.close();
        assertThat(ours.acquire(request)).isPresent();
        assertThatIllegalArgumentException().isThrownBy(() -> new Permits(redlock, 33));
    }

    private long tokenOf(String name) throws Exception {
        return redlock.use(redlock.request(name), (lease, signal) -> lease.fencingToken());
    }

    private Optional<Holder> holderOf(String name) {
        return otherRedlock.inspectAsync(name).toCompletableFuture().join();
    }

    private RedissonClient connectRedisson() {
        Config config = new Config();
        config.useSingleServer().setAddress("redis://" + redis.get(0).address());
        return Redisson.create(config);
    }

    private Redlock connectRedlock() {
        Redlock engine = Engine.connect(redis, RedlockOptions.defaults());
        Engine.awaitAllNodes(engine);
        return engine;
    }
}
