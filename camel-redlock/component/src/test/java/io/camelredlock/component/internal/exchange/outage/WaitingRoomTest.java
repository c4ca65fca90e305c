// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.exchange.source.HoldBackLimit;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.spi.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timing of the room, with a real engine on a model of Redis in virtual time. */
@Tag("thorough")
class WaitingRoomTest {

    private static final Duration TIMEOUT = ofSeconds(10);

    /** The room notices a change only at its next look, which comes every 100 ms. */
    private static final Duration TWO_LOOKS = ofMillis(200);

    private final ModelCluster cluster = new ModelCluster(1);
    private final ModelCluster.Member member = cluster.member("waiter");
    private final Redlock redlock = member.redlock();
    private final AtomicInteger heldBack = new AtomicInteger();
    private final WaitingRoom room = new WaitingRoom(redlock, this::scheduleLook, heldBack);
    private HoldBackLimit limit = HoldBackLimit.HOUR;
    private boolean routeStops;
    private boolean timersAreClosed;
    private int looks;
    private int asked;
    private int asking;

    @BeforeEach
    void outliveTheFirstTakeoverWait() {
        cluster.pass(ofMinutes(1));
    }

    @Test
    void whileRedisIsWellAWaiterAsksOnceAndKeepsItsTimeout() {
        holdElsewhere("a");

        CompletableFuture<Optional<Lease>> waiter = enter("a");

        assertEndsAfter(TIMEOUT, waiter);
        assertThat(waiter.join()).isEmpty();
        assertThat(asked).isOne();
    }

    @Test
    void aShortOutageIsAddedToTheTimeout() {
        holdElsewhere("a");
        CompletableFuture<Optional<Lease>> waiter = enter("a");
        cluster.pass(ofSeconds(2));

        outage(ofSeconds(3));

        assertEndsAfter(TIMEOUT.minusSeconds(2), waiter);
        assertThat(waiter.join()).isEmpty();
    }

    @Test
    void theWholeTimeoutIsLeftAfterALongOutage() {
        holdElsewhere("a");
        member.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiter = enter("a");

        outage(ofMinutes(5).plusSeconds(7));

        assertThat(heldBack).hasValue(1);
        assertEndsAfter(TIMEOUT, waiter);
        assertThat(waiter.join()).isEmpty();
        assertThat(heldBack).hasValue(0);
    }

    @Test
    void anOutageFailsTheWaiterAfterOneHour() {
        member.link(0).down(true);

        CompletableFuture<Optional<Lease>> waiter = enter("a");

        assertEndsAfter(Duration.ofHours(1), waiter);
        assertThat(cluster.awaitFailure(waiter))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContaining("after 3600000 ms, because of the limit of one hour");
        assertThat(heldBack).hasValue(0);
    }

    @Test
    void aTransactionKeepsAFifthOfItsTimeoutForTheWork() {
        limit = HoldBackLimit.ofTransaction(ofSeconds(60));
        member.link(0).down(true);

        CompletableFuture<Optional<Lease>> waiter = enter("a");

        assertEndsAfter(ofSeconds(48), waiter);
        assertThat(cluster.awaitFailure(waiter)).hasMessageContaining("the time-out of its transaction");
    }

    @Test
    void neitherTheLimitNorAStopShortensAWaitWhileRedisIsWell() {
        limit = HoldBackLimit.ofTransaction(ofSeconds(1));
        routeStops = true;
        holdElsewhere("a");

        assertEndsAfter(TIMEOUT, enter("a"));
    }

    @Test
    void aStopEndsAHeldBackWaitAtTheNextLook() {
        member.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiter = enter("a");
        cluster.pass(ofMinutes(1));
        assertThat(waiter).isNotDone();

        routeStops = true;
        cluster.pass(TWO_LOOKS);

        assertThat(waiter).isDone();
        assertThat(cluster.awaitFailure(waiter)).hasMessageContaining("its route stops");
    }

    @Test
    void aTakeoverWaitThatIsLongerThanTheTimeoutIsSatOut() {
        cluster.servers().forEach(ModelServer::forget);

        CompletableFuture<Optional<Lease>> waiter = enter("a", ofSeconds(1));

        cluster.pass(redlock.options().ttl());
        assertThat(waiter).isNotDone();
        assertThat(cluster.await(waiter, redlock.options().longestHold())).isPresent();
    }

    @Test
    void onlyOneBatchAsksDuringAnOutageAndTheRestFollowsAtThePaceOfRedis() {
        List<CompletableFuture<Optional<Lease>>> waiters = new ArrayList<>();
        member.link(0).down(true);
        IntStream.range(0, 1_000).forEach(key -> waiters.add(enter("key-" + key)));
        cluster.pass(ofSeconds(5));
        assertThat(asking).isEqualTo(WaitingRoom.BATCH);

        member.link(0).down(false);
        cluster.pass(ofSeconds(1)); // one batch for each look would admit only 640

        assertThat(waiters).allMatch(waiter -> waiter.getNow(Optional.empty()).isPresent());
    }

    @Test
    void theBacklogOfOneLockPassesInOrderAlthoughItOutlastsTheTimeout() {
        List<Integer> served = new ArrayList<>();
        member.link(0).down(true);
        List<CompletableFuture<Void>> waiters = IntStream.range(0, 100)
                .mapToObj(number -> enter("a").thenAccept(lease -> {
                    served.add(number);
                    cluster.time()
                            .schedule(
                                    lease.orElseThrow()::releaseAsync,
                                    ofMillis(500).toNanos());
                }))
                .toList();

        outage(ofSeconds(25));
        cluster.pass(ofSeconds(70));

        assertThat(waiters).allSatisfy(waiter -> assertThat(waiter).isCompleted());
        assertThat(served).isSorted();
    }

    @Test
    void theRoomCatchesUpForTwoTimeoutsOfTheEngineAndThenStopsLooking() {
        member.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiter = enter("a");
        outage(ofSeconds(5));
        assertThat(cluster.await(waiter)).isPresent();

        cluster.pass(redlock.options().timeout().multipliedBy(2).minus(TWO_LOOKS));
        assertThat(looksWithin(TWO_LOOKS.multipliedBy(2))).isPositive();

        assertThat(looksWithin(ofMinutes(1))).isZero();
    }

    @Test
    void anOutageOfLessThanASecondNeedsNoCatchingUp() {
        member.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiter = enter("a");
        outage(ofMillis(300));
        assertThat(cluster.await(waiter)).isPresent();
        cluster.pass(TWO_LOOKS);

        assertThat(looksWithin(ofMinutes(1))).isZero();
    }

    @Test
    void aCancelledWaiterTakesNoLock() {
        member.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiter = enter("a");
        cluster.pass(ofSeconds(1));

        waiter.cancel(true);
        outage(ofSeconds(1));
        cluster.pass(ofSeconds(1));

        assertThat(heldBack).hasValue(0);
        assertThat(asking).isZero();
        assertThat(cluster.holders("a")).isZero();
    }

    @Test
    void closedTimersEmptyTheRoom() {
        member.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiter = enter("a");

        timersAreClosed = true;
        cluster.pass(TWO_LOOKS);

        assertThat(waiter).isCancelled();
        assertThat(heldBack).hasValue(0);
    }

    private void assertEndsAfter(Duration time, CompletableFuture<?> waiter) {
        cluster.pass(time.minus(TWO_LOOKS));
        assertThat(waiter).as("just before %s", time).isNotDone();
        cluster.pass(TWO_LOOKS.multipliedBy(2));
        assertThat(waiter).as("just after %s", time).isDone();
    }

    private int looksWithin(Duration time) {
        int before = looks;
        cluster.pass(time);
        return looks - before;
    }

    /** Cuts only the waiting member off, so that another one keeps its lock. */
    private void outage(Duration time) {
        member.link(0).down(true);
        cluster.pass(time);
        member.link(0).down(false);
    }

    private void holdElsewhere(String name) {
        Redlock other = cluster.member("holder").redlock();
        assertThat(cluster.await(other.acquireAsync(other.request(name).autoExtend(true)), TIMEOUT))
                .isPresent();
    }

    private CompletableFuture<Optional<Lease>> enter(String name) {
        return enter(name, TIMEOUT);
    }

    private CompletableFuture<Optional<Lease>> enter(String name, Duration timeout) {
        RepeatableAcquisition acquisition =
                new RepeatableAcquisition(redlock.request(name).timeout(timeout), true, this::ask);
        return room.enter(acquisition, limit, heldFor -> {}, now -> routeStops, now -> false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the room handles the failure
    private CompletableFuture<Optional<Lease>> ask(LeaseRequest request) {
        asked++;
        asking++;
        CompletableFuture<Optional<Lease>> acquiring = redlock.acquireAsync(request);
        acquiring.whenComplete((lease, failure) -> asking--);
        return acquiring;
    }

    private Scheduler.Timer scheduleLook(Runnable look, long delayNanos) {
        if (timersAreClosed) {
            throw new RejectedExecutionException("closed");
        }
        looks++;
        return cluster.time().schedule(look, delayNanos);
    }
}
