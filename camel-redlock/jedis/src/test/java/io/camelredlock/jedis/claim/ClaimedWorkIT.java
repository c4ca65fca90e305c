// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.claim;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.claim.Rivals.LOCK;
import static io.camelredlock.jedis.claim.Rivals.TTL;
import static io.camelredlock.jedis.claim.Rivals.awaitClaim;
import static io.camelredlock.jedis.claim.Rivals.get;
import static io.camelredlock.jedis.claim.Rivals.onOneServer;
import static io.camelredlock.jedis.claim.Rivals.patient;
import static io.camelredlock.jedis.claim.Rivals.waiter;
import static io.camelredlock.jedis.fixture.Engines.await;
import static io.camelredlock.jedis.fixture.Engines.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Work;
import io.camelredlock.core.integration.HeldLock;
import io.camelredlock.core.integration.LeaseReport;
import io.camelredlock.core.integration.ThreadLocks;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Permits;
import io.camelredlock.jedis.internal.topology.Scenarios;
import io.camelredlock.testkit.NodeLinks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Which work claims its lock after Redis has lost its data, who passes that claim, and what ends it (S-X). */
@Tag("slow")
final class ClaimedWorkIT {

    /** Longer than the takeover wait. */
    private static final Duration LONG = TTL.multipliedBy(2);

    private static final Resource STOCK = Resource.lock(LOCK);

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios(6)
                .add("the thread of the work passes, and no other", onOneServer(ClaimedWorkIT::heir))
                .add("a thread passes two claims at once", onOneServer(ClaimedWorkIT::twoClaims))
                .add("a key stays in progress", onOneServer(ClaimedWorkIT::keyOfWork))
                .add("a permit stays taken", onOneServer(ClaimedWorkIT::permit))
                .add("a Lock claims until its unlock, and a plain lease never", onOneServer(ClaimedWorkIT::lock))
                .add("a Lock whose thread has ended prolongs no claim", onOneServer(ClaimedWorkIT::forgottenLock))
                .add("an operator sees the claim and frees it", onOneServer(ClaimedWorkIT::free))
                .add("a dead member keeps nobody out beyond a ttl", onOneServer(ClaimedWorkIT::death))
                .add("a stop leaves the claim to expire", onOneServer(ClaimedWorkIT::stop))
                .add("nobody leads beside the work of a former leader", onOneServer(ClaimedWorkIT::leader))
                .tests();
    }

    private static void lose(Rivals rivals, LongWork work) {
        restartEmptyAfter(rivals, work::awaitLoss);
    }

    /** A lease would go on through a restart that ends before its loss. */
    private static void restartEmptyAfter(Rivals rivals, Runnable loss) {
        rivals.server().kill();
        loss.run();
        rivals.server().restartEmpty();
    }

    private static <T> Future<T> elsewhere(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task, "waiter");
        thread.setDaemon(true);
        thread.start();
        return task;
    }

    private static void heir(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        Redlock adopter = rivals.member("adopter");
        try (LongWork work = LongWork.under(worker, LOCK)) {
            Future<Long> otherThread =
                    elsewhere(() -> worker.use(patient(worker, LOCK), (lease, signal) -> lease.fencingToken()));
            lose(rivals, work);

            long latest = work.lease().fencingToken();
            for (int call = 0; call < 2; call++) {
                long token =
                        work.inside(() -> worker.use(patient(worker, LOCK), (lease, signal) -> lease.fencingToken()));
                assertThat(token).isGreaterThan(latest);
                latest = token;
            }
            String handover = work.inside(
                    () -> worker.acquire(patient(worker, LOCK)).orElseThrow().handover(TTL));
            adopter.adopt(handover).release();

            work.assertKeepsOut(otherThread, LONG);
            work.end();
            assertThat(get(otherThread)).isGreaterThan(latest);
        }
    }

    private static void twoClaims(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        try (LongWork work = new LongWork(inner ->
                worker.use(patient(worker, "prices"), (lease, signal) -> worker.use(patient(worker, LOCK), inner)))) {
            lose(rivals, work);
            await().until(() -> worker.admin().leases().stream().allMatch(LeaseReport::isClaim));

            List<String> entered = work.inside(() -> {
                List<ThreadLocks.Entry> entries = worker.threadLocks().enter(patient(worker, "prices", LOCK));
                entries.forEach(ThreadLocks.Entry::close);
                return entries.stream()
                        .flatMap(entry -> entry.lease().resources().stream())
                        .toList();
            });

            assertThat(entered).containsExactly("prices", LOCK);
        }
    }

    private static void keyOfWork(Rivals rivals) throws Exception {
        Once first = new Once(rivals.member("worker"), "mails");
        Once second = new Once(rivals.member("rival"), "mails");
        try (LongWork work = new LongWork(send -> first.run("mail-1", send))) {
            Future<Optional<String>> again = elsewhere(() -> second.run("mail-1", (lease, signal) -> "sent"));
            lose(rivals, work);

            work.assertKeepsOut(again, LONG);
            work.end();
            assertThat(get(again)).contains("sent");
        }
    }

    private static void permit(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        Redlock rival = rivals.member("rival");
        try (LongWork work = new LongWork(call -> underPermit(worker, call))) {
            lose(rivals, work);
            Permits permits = new Permits(rival, 2);

            assertThat(permits.acquire(patient(rival, LOCK)).orElseThrow().resources())
                    .isNotEqualTo(work.lease().resources());
            Future<Optional<Lease>> third = permits.acquireAsync(patient(rival, LOCK), Runnable::run);
            work.assertKeepsOut(third, LONG);
            work.end();
            assertThat(get(third)).isPresent();
        }
    }

    private static void underPermit(Redlock worker, Work<Boolean> work) throws Exception {
        try (Lease permit =
                        new Permits(worker, 2).acquire(patient(worker, LOCK)).orElseThrow();
                ThreadLocks.Entry entry = worker.threadLocks().track(permit)) {
            entry.run(work);
        }
    }

    private static void lock(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        Redlock rival = rivals.member("rival");
        Lease plain = worker.acquire(patient(worker, "prices")).orElseThrow();
        worker.lock(LOCK).lock();
        CompletableFuture<Lease> waiter = waiter(rival);
        Lease locked = worker.admin().leases().stream()
                .map(LeaseReport::lease)
                .filter(lease -> !lease.equals(plain))
                .findAny()
                .orElseThrow();
        restartEmptyAfter(rivals, () -> await().until(() -> !locked.isValid() && !plain.isValid()));

        assertThat(get(rival.acquireAsync(patient(rival, "prices")))).isPresent();
        await().failFast(waiter::isDone).during(LONG).until(() -> true);
        assertThatThrownBy(worker.lock(LOCK)::unlock).isInstanceOf(LeaseLostException.class);
        assertThat(get(waiter).isValid()).isTrue();
    }

    private static void forgottenLock(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        get(elsewhere(() -> {
            worker.lock(LOCK).lock();
            Lease locked = worker.admin().leases().getFirst().lease();
            restartEmptyAfter(rivals, () -> await().until(() -> !locked.isValid()));
            return awaitClaim(worker, STOCK, new CompletableFuture<>());
        }));

        assertThat(get(waiter(rivals.member("rival"))).isValid()).isTrue();
    }

    private static void free(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        Redlock rival = rivals.member("rival");
        try (LongWork work = LongWork.under(worker, LOCK)) {
            lose(rivals, work);
            HeldLock claim = awaitClaim(rival, STOCK, new CompletableFuture<>());

            assertThat(rival.admin().locks(10).locks())
                    .singleElement()
                    .returns(true, HeldLock::isClaim)
                    .returns(worker.options().memberId(), HeldLock::memberId);
            LeaseReport own = worker.admin().leases().get(0);
            assertThat(own).returns(true, LeaseReport::isClaim).returns(work.lease(), LeaseReport::lease);
            assertThat(own.grant()).contains(claim.grant());
            assertThat(worker.leases()).isOne();

            assertThat(rival.admin().forceRelease(STOCK, own.grant()).wasHeld()).isTrue();

            assertThat(get(waiter(rival)).fencingToken())
                    .isGreaterThan(work.lease().fencingToken());
            await().until(() -> worker.leases() == 0);
        }
    }

    /** Redis cannot tell a dead member from one that is cut off for good. */
    private static void death(Rivals rivals) throws Exception {
        NodeLinks links = rivals.farLinks();
        Redlock rival = rivals.member("rival");
        try (LongWork work = LongWork.under(rivals.member("worker", links.addresses()), LOCK)) {
            lose(rivals, work);
            awaitClaim(rival, STOCK, new CompletableFuture<>());
            await().until(() -> rival.takeoverDelay().isEmpty());

            links.cut();

            assertThat(rivals.server().pttl(key(LOCK))).isBetween(1L, TTL.toMillis());
            await().until(() -> rivals.server().get(key(LOCK)).isEmpty());
            assertThat(rival.acquire(patient(rival, LOCK).retryCount(0)))
                    .as("one attempt")
                    .isPresent();
        }
    }

    private static void stop(Rivals rivals) throws Exception {
        Redlock worker = rivals.member("worker");
        Redlock rival = rivals.member("rival");
        try (LongWork work = LongWork.under(worker, LOCK)) {
            lose(rivals, work);
            awaitClaim(rival, STOCK, new CompletableFuture<>());
            long deletions = rivals.server().calls("del");

            worker.threadLocks().drain(Duration.ZERO);

            assertThat(worker.leases()).isZero();
            work.end();
            await().until(() -> rivals.server().get(key(LOCK)).isEmpty());
            assertThat(rivals.server().calls("del")).isEqualTo(deletions);
        }
    }

    private static void leader(Rivals rivals) {
        AtomicBoolean works = new AtomicBoolean(true);
        LeaderElection former = rivals.member("worker").election("orders", new ElectionListener() {});
        former.keepOthersOutWhile(works::get, PATIENCE.multipliedBy(3));
        former.start();
        await().until(former::isLeader);
        Redlock rival = rivals.member("rival");
        LeaderElection follower = rival.election("orders", new ElectionListener() {});
        follower.start();
        LeaderElection observer = rivals.member("observer").election("orders", new ElectionListener() {});
        observer.disable(CompletableFuture.completedStage(null));
        List<LeaderElection> all = List.of(former, follower, observer);
        await().until(() -> all.stream().allMatch(election -> election.leader().isPresent()));

        restartEmptyAfter(rivals, () -> await().until(() -> !former.isLeader()));

        assertThat(awaitClaim(rival, Resource.leadership("orders"), new CompletableFuture<>())
                        .memberId())
                .isEqualTo(former.memberId());
        await().failFast(() -> former.isLeader() || follower.isLeader())
                .during(LONG)
                .until(() -> all.stream().allMatch(election -> election.leader().isEmpty()));
        assertThat(former.isClaiming()).isTrue();
        works.set(false);
        await().until(() -> former.isLeader() || follower.isLeader());
    }
}
