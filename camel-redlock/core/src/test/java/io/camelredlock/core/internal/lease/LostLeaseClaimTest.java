// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Release;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a claim begins and ends, in virtual time and with the default options (S-X). */
final class LostLeaseClaimTest {

    private static final Duration TTL = RedlockOptions.defaults().ttl();
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ModelCluster cluster = new ModelCluster(1);
    private final ModelServer server = cluster.servers().get(0);
    private final Member member = cluster.member("worker", RedlockOptions.builder());
    private final Redlock worker = member.redlock();
    private final Redlock rival =
            cluster.member("rival", RedlockOptions.builder()).redlock();

    private static LeaseRequest request(Redlock engine) {
        return engine.request("stock")
                .autoExtend(true)
                .timeout(LeaseRequest.FOREVER)
                .retryCount(RedlockOptions.UNLIMITED);
    }

    private Lease work(LeaseRequest request) {
        Lease lease = cluster.await(worker.acquireAsync(request), MINUTE).orElseThrow();
        worker.threadLocks().keepOthersOut(lease);
        return lease;
    }

    private static CompletableFuture<Optional<Lease>> waiter(Redlock engine) {
        return engine.acquireAsync(request(engine));
    }

    /** Restarts the server empty, and lets the takeover wait pass. */
    private void lose(Lease lease) {
        server.forget();
        cluster.pass(TTL.multipliedBy(3));
        assertThat(worker.threadLocks().isClaimed(lease)).isTrue();
    }

    private void assertWaits(CompletableFuture<?> waiter, Duration time) {
        cluster.pass(time);
        assertThat(waiter).isNotDone();
    }

    private void assertGets(CompletableFuture<Optional<Lease>> waiter, Duration within) {
        assertThat(cluster.await(waiter, within)).isPresent();
    }

    @Test
    void aLeaseThatIsNotLostSendsNoClaim() {
        Lease lease = work(request(worker));
        cluster.pass(MINUTE);
        cluster.await(lease.releaseAsync());
        cluster.pass(MINUTE);

        assertThat(server.count(Verb.ACQUIRE)).isOne();
        assertThat(server.count(Verb.CLAIM)).isZero();
    }

    @Test
    void theLogNamesTheMemberAndTheReleaseReportsTheLoss() {
        try (InfoLog log = new InfoLog(LostLeaseClaim.class, HeldLease.class)) {
            Lease lease = work(request(worker));
            CompletableFuture<Optional<Lease>> waiter = waiter(rival);
            lose(lease);
            assertWaits(waiter, MINUTE);

            assertThat(cluster.await(lease.releaseAsync())).isEqualTo(Release.EXPIRED);

            assertGets(waiter, SECOND);
            cluster.pass(SECOND);
            assertThat(log.lines())
                    .filteredOn(line -> line.contains(LostLeaseClaim.class.getSimpleName()))
                    .satisfiesExactly(
                            begin -> assertThat(begin)
                                    .contains("stock", worker.options().memberId()),
                            end -> assertThat(end).contains("stock", "ended"));
            assertThat(log.lines()).filteredOn(line -> line.contains("WARN")).hasSize(1);
        }
    }

    @Test
    void aClaimKeepsOnePlaceInTheQueueOfABusyNodeUntilItEnds() {
        Lease lease = work(request(worker));
        lose(lease);
        List<Call> backlog = new ArrayList<>();
        member.link(0).queueIn(backlog);

        cluster.pass(MINUTE);

        assertThat(backlog)
                .filteredOn(call -> call.command().verb() == Verb.CLAIM)
                .singleElement()
                .matches(Call::isQueued);
        lease.abandon();
        assertThat(backlog)
                .filteredOn(call -> call.command().verb() == Verb.CLAIM)
                .noneMatch(Call::isQueued);
    }

    @Test
    void aClaimExpiresAtMaxHold() {
        Lease lease = work(request(worker).maxHold(MINUTE));
        lose(lease);
        CompletableFuture<Optional<Lease>> waiter = waiter(rival);

        assertWaits(waiter, Duration.ofSeconds(29));
        assertGets(waiter, SECOND.multipliedBy(2));
        assertThat(worker.leases()).isZero();
    }

    @Test
    void watchedWorkDoesNotCountTowardsMaxHold() {
        AtomicBoolean runs = new AtomicBoolean(true);
        Lease lease = work(request(worker).maxHold(MINUTE));
        worker.threadLocks().watchWork(lease, () -> Optional.of("a step").filter(step -> runs.get()));
        cluster.pass(MINUTE.multipliedBy(2));
        lose(lease);
        CompletableFuture<Optional<Lease>> waiter = waiter(rival);
        assertWaits(waiter, MINUTE.multipliedBy(2));

        runs.set(false);

        assertWaits(waiter, MINUTE.minus(TTL));
        assertGets(waiter, TTL.plus(SECOND));
    }

    @Test
    void anAbandonedClaimExpiresEvenIfItsLeaseIsReleased() {
        Lease lease = work(request(worker));
        lose(lease);
        CompletableFuture<Optional<Lease>> waiter = waiter(rival);

        lease.abandon();
        cluster.await(lease.releaseAsync());

        assertWaits(waiter, TTL.dividedBy(2));
        assertGets(waiter, TTL.dividedBy(2).plus(SECOND));
    }

    @Test
    void aLeaseThatWasReleasedBeginsNoClaim() {
        Lease lease = cluster.await(waiter(worker)).orElseThrow();
        server.forget();
        cluster.pass(TTL);
        cluster.await(lease.releaseAsync());

        worker.threadLocks().keepOthersOut(lease);

        assertGets(waiter(rival), MINUTE);
    }

    @Test
    void aClaimOutlastsTheLostLeaseOfItsHeir() {
        Lease outer = work(request(worker));
        lose(outer);
        Lease inner = work(request(worker).heirOf(outer));
        lose(inner);
        CompletableFuture<Optional<Lease>> waiter = waiter(rival);
        assertWaits(waiter, SECOND);

        cluster.await(inner.releaseAsync());

        assertWaits(waiter, MINUTE);
        cluster.await(outer.releaseAsync());
        assertGets(waiter, SECOND);
    }

    @Test
    void theReleaseOfAnHeirEndsNoClaimThatIsLate() {
        Lease outer = work(request(worker));
        member.link(0)
                .refuse(command -> Set.of(Verb.EXTEND, Verb.RESUME, Verb.CLAIM).contains(command.verb()));
        cluster.pass(MINUTE);
        member.link(0).refuse(command -> command.verb() == Verb.CLAIM);
        cluster.await(work(request(worker).heirOf(outer)).releaseAsync());

        member.link(0).refuse(command -> false);
        cluster.pass(TTL);

        assertWaits(waiter(rival), MINUTE);
    }

    @Test
    @Tag("thorough")
    void anotherThreadWaitsEvenIfItReachesTheNodeBeforeTheClaim() {
        Lease lease = work(request(worker));
        member.link(0)
                .refuse(command -> Set.of(Verb.EXTEND, Verb.RESUME, Verb.CLAIM).contains(command.verb()));
        CompletableFuture<Optional<Lease>> waiter = waiter(worker);

        assertWaits(waiter, MINUTE);

        assertThat(lease.isValid()).isFalse();
        cluster.await(lease.releaseAsync());
        assertGets(waiter, TTL);
    }

    @Test
    void aClaimEndsOnceALaterHolderHasReleased() {
        Lease lease = work(request(worker));
        member.link(0).down(true);
        cluster.await(cluster.await(waiter(rival), MINUTE).orElseThrow().releaseAsync());

        member.link(0).down(false);
        cluster.pass(TTL);

        assertThat(worker.threadLocks().isClaimed(lease)).isFalse();
        assertGets(waiter(rival), SECOND);
    }

    @Test
    void oneNodeOfThreeEndsNoClaim() {
        ModelCluster three = new ModelCluster(3);
        Member holder = three.member("holder", RedlockOptions.builder());
        Member operator = three.member("operator", RedlockOptions.builder());
        Lease lease = three.await(waiter(holder.redlock())).orElseThrow();
        holder.redlock().threadLocks().keepOthersOut(lease);
        three.servers().forEach(ModelServer::forget);
        three.pass(MINUTE);

        List.of(1, 2).forEach(node -> operator.link(node).refuse(command -> command.verb() == Verb.FORCE));
        three.awaitFailure(operator.redlock().forceReleaseAsync(Resource.lock("stock")));
        CompletableFuture<Optional<Lease>> waiter = waiter(operator.redlock());
        three.pass(MINUTE);

        assertThat(waiter).isNotDone();
        operator.link(1).refuse(command -> false);
        operator.link(2).refuse(command -> false);
        three.await(operator.redlock().forceReleaseAsync(Resource.lock("stock")));
        assertThat(three.await(waiter, MINUTE)).isPresent();
    }

    @Test
    void aClaimLastsUntilTheMarkOfItsWorkIsWritten() {
        Marks marks = worker.marks("mails", Duration.ofDays(1));
        Lease lease = work(request(worker));
        member.link(0).refuse(command -> command.verb() == Verb.MARK);
        assertThat(marks.keepWriting("mail-1", 0, lease)).isTrue();
        cluster.await(lease.releaseAsync());
        lose(lease);
        CompletableFuture<Optional<Lease>> waiter = waiter(rival);
        assertWaits(waiter, MINUTE);

        member.link(0).refuse(command -> false);

        assertGets(waiter, MINUTE);
        assertThat(cluster.await(rival.marks("mails", Duration.ofDays(1)).readAsync("mail-1")))
                .isPresent();
    }

    @Test
    void withoutMetaHashesThereIsNoClaimThatNobodyCouldFree() {
        ModelCluster classic = new ModelCluster(1, Takeover.CLASSIC);
        Member plain = classic.member("plain", RedlockOptions.builder().fencing(false));
        Lease lease = classic.await(waiter(plain.redlock())).orElseThrow();
        plain.redlock().threadLocks().keepOthersOut(lease);

        plain.link(0).down(true);
        classic.pass(MINUTE);
        plain.link(0).down(false);
        classic.pass(MINUTE);

        assertThat(classic.holders("stock")).isZero();
    }

    private LeaderElection loseTerm(AtomicBoolean works, Duration limit) {
        LeaderElection former = worker.election("orders", new ElectionListener() {});
        former.keepOthersOutWhile(works::get, limit);
        former.start();
        cluster.pass(SECOND);
        assertThat(former.isLeader()).isTrue();
        server.forget();
        cluster.pass(TTL.multipliedBy(3));
        return former;
    }

    @Test
    void anIdleLeaderClaimsNothing() {
        assertThat(loseTerm(new AtomicBoolean(), MINUTE).isLeader()).isTrue();
        assertThat(server.count(Verb.CLAIM)).isZero();
    }

    @Test
    void aLeaderReleasesItsClaimWhenItsWorkEnds() {
        AtomicBoolean works = new AtomicBoolean(true);
        LeaderElection former = loseTerm(works, LeaseRequest.FOREVER);
        assertThat(former.isLeader()).isFalse();

        works.set(false);
        cluster.pass(SECOND.multipliedBy(2));

        assertThat(former.isLeader()).isTrue();
    }

    @Test
    void aLeaderClaimsForNoLongerThanItsLimit() {
        LeaderElection former = loseTerm(new AtomicBoolean(true), MINUTE);
        cluster.pass(Duration.ofSeconds(29));
        assertThat(former.isClaiming()).isTrue();

        cluster.pass(TTL);

        assertThat(former.isLeader()).isTrue();
    }

    @Test
    void anAbandonedElectionLeavesItsClaimToExpire() {
        LeaderElection former = loseTerm(new AtomicBoolean(true), LeaseRequest.FOREVER);
        LeaderElection next = rival.election("orders", new ElectionListener() {});
        next.start();

        former.abandon();

        cluster.pass(TTL.dividedBy(2));
        assertThat(next.leader()).isEmpty();
        cluster.pass(TTL);
        assertThat(next.isLeader()).isTrue();
    }
}
