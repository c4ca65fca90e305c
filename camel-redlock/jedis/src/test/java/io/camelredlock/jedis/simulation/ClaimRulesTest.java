// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.model.ModelOutage;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.Sender;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Call;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.script.LuaData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One directed schedule for each rule of claims (S-X) and for S-T10, on the shipped scripts with default options. */
@ExtendWith(MutedLog.class)
class ClaimRulesTest {

    private static final Resource LOCK = Resource.lock("lock");
    private static final RedlockOptions DEFAULTS = RedlockOptions.builder().build();
    private static final Duration TTL = DEFAULTS.ttl();
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Longer than a ttl and a takeover wait together. */
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static final Token CLAIM = new Token("a".repeat(16) + "!");
    private static final Token WAITER = new Token("b".repeat(32));
    private static final Token NEXT = new Token("c".repeat(32));

    private ModelCluster cluster = new ModelCluster(1, Takeover.GUARDED, new LuaData());

    @Test
    void waiterThatTookTheKeyFirstGetsNoLease() {
        Lease work = work(member("worker"));
        Member rival = member("rival");
        server().forget();
        CompletableFuture<Optional<Lease>> waiting = await(rival);
        cluster.pass(SECOND);
        assertThat(server().lastHolder(LOCK)).startsWith("rival");

        assertKeptOutUntilTheRelease(waiting, work);
    }

    @Test
    void claimWithoutAKeyRefusesAttemptsForOneTtl() {
        claimBesideAWaiter();
        run(Verb.UNDO, WAITER);

        cluster.pass(TTL.minus(SECOND));
        Answer refusal = run(Verb.ACQUIRE, NEXT);
        assertThat(refusal.isClaim()).isTrue();
        assertThat(refusal.holder()).isEqualTo("member");
        cluster.pass(SECOND.multipliedBy(2));
        assertThat(run(Verb.ACQUIRE, NEXT).outcome()).isEqualTo(Outcome.GRANTED);
    }

    @Test
    void clockThatIsSetBackProlongsNoClaim() {
        claimBesideAWaiter();
        run(Verb.UNDO, WAITER);
        server().stepClock(Duration.ofHours(-1));

        assertThat(run(Verb.ACQUIRE, NEXT).outcome()).isEqualTo(Outcome.GRANTED);
    }

    @Test
    void releaseEndsAClaimWithoutAKey() {
        claimBesideAWaiter();
        run(Verb.RELEASE, CLAIM);

        assertThat(run(Verb.MINT, WAITER).outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void operatorFreesAClaimWithoutAKey() {
        claimBesideAWaiter();
        run(Verb.FORCE);

        assertThat(run(Verb.CLAIM, CLAIM).reason()).isEqualTo(Answer.FORCED);
        assertThat(run(Verb.ACQUIRE, NEXT).outcome()).isEqualTo(Outcome.GRANTED);
    }

    @Test
    void operatorFreesAClaim() {
        Member rival = member("rival");
        lose(work(member("worker")));

        assertThat(cluster.await(rival.redlock().forceReleaseAsync(LOCK)).wasHeld())
                .isTrue();
        cluster.pass(TTL);
        assertThat(server().isHeld(LOCK)).isFalse();
    }

    @Test
    void heirPassesAndTheClaimOutlastsIt() {
        Member worker = member("worker");
        Lease first = lose(work(worker));
        CompletableFuture<Optional<Lease>> waiting = await(member("rival"));

        Lease heir = work(worker, request(worker).heirOf(first));
        assertThat(heir.fencingToken()).isGreaterThan(first.fencingToken());
        heir.releaseAsync();

        assertKeptOutUntilTheRelease(waiting, first);
    }

    @Test
    void lostHeirKeepsTheClaimThatItShares() {
        Member worker = member("worker");
        Lease first = lose(work(worker));
        Lease heir = lose(work(worker, request(worker).heirOf(first)));
        CompletableFuture<Optional<Lease>> waiting = await(member("rival"));
        cluster.pass(SECOND);
        first.releaseAsync();

        assertKeptOutUntilTheRelease(waiting, heir);
    }

    @Test
    @Tag("thorough")
    void otherCallerOfTheMemberWaitsBeforeTheClaimArrives() {
        Member worker = member("worker");
        worker.link(0).refuse(command -> command.verb() == Verb.CLAIM);
        Lease work = lose(work(worker));

        assertKeptOutUntilTheRelease(await(worker), work);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void overtakenWorkClaimsNoMore(boolean runsScripts) {
        cluster = runsScripts ? cluster : new ModelCluster(1);
        Member worker = member("worker");
        Member rival = member("rival");
        work(worker);
        worker.link(0).down(true);
        CompletableFuture<Optional<Lease>> waiting = await(rival);
        cluster.pass(MINUTE);
        waiting.getNow(Optional.empty()).orElseThrow().releaseAsync();
        cluster.pass(SECOND);
        worker.link(0).down(false);
        cluster.pass(SECOND);

        assertThat(cluster.tryAcquire(rival, LOCK.name())).isPresent();
    }

    @Test
    void claimExpiresAtMaxHold() {
        Member worker = member("worker");
        lose(work(worker, request(worker).maxHold(MINUTE.multipliedBy(2))));
        assertThat(server().isHeld(LOCK)).isTrue();

        cluster.pass(MINUTE);
        assertThat(server().isHeld(LOCK)).isFalse();
    }

    @Test
    void abandonedClaimIsLeftToExpire() {
        Member worker = member("worker");
        Lease work = lose(work(worker));
        List<Verb> sent = new ArrayList<>();
        worker.link(0).refuse(command -> !sent.add(command.verb()));
        work.abandon();
        work.releaseAsync();

        cluster.pass(SECOND);
        assertThat(sent).as("no late release (S-J3)").doesNotContain(Verb.RESUME);
        assertThat(server().isHeld(LOCK)).isTrue();
        cluster.pass(TTL);
        assertThat(server().isHeld(LOCK)).isFalse();
    }

    @Test
    void releaseOfAClaimKeepsTheUnreleasedEnd() {
        cluster.await(lose(work(member("worker"))).releaseAsync());

        assertThat(server().isHeld(LOCK)).isFalse();
        assertThat(run(Verb.INSPECT).evidence().unreleasedEndMillis()).isPositive();
    }

    @Test
    void nobodyLeadsBesideAStepUntilItsLimit() {
        LeaderElection leader = member("leader").redlock().election("boss", new ElectionListener() {});
        LeaderElection follower = member("follower").redlock().election("boss", new ElectionListener() {});
        leader.keepOthersOutWhile(() -> true, MINUTE.multipliedBy(2));
        leader.start();
        cluster.pass(SECOND);
        follower.start();
        interrupt(ModelOutage.Kind.HANGS);

        cluster.pass(MINUTE);
        assertThat(List.of(leader, follower)).allMatch(each -> each.leader().isEmpty());
        assertThat(server().lastHolder(Resource.leadership("boss"))).isEmpty();
        cluster.pass(MINUTE.plus(TTL));
        assertThat(List.of(leader, follower)).anyMatch(LeaderElection::isLeader);
    }

    @Test
    void refusedRivalLeavesTheHolderTimeToReturn() {
        Member worker = member("worker");
        Lease work = work(worker);
        CompletableFuture<Optional<Lease>> waiting = await(member("rival"));
        interrupt(ModelOutage.Kind.REFUSES_WRITES);
        worker.link(0).down(true);
        assertThat(work.isValid()).isFalse();
        cluster.pass(SECOND.multipliedBy(3));
        worker.link(0).down(false);

        assertKeptOutUntilTheRelease(waiting, work);
    }

    @Test
    void releasedNameDoesNotWaitAfterARefusal() {
        Member member = member("member");
        cluster.await(work(member).releaseAsync());
        CompletableFuture<Optional<Lease>> waiting = await(member);
        interrupt(ModelOutage.Kind.REFUSES_WRITES);
        assertThat(waiting).isNotDone();

        cluster.pass(SECOND);
        assertThat(waiting.getNow(Optional.empty())).isPresent();
    }

    private void assertKeptOutUntilTheRelease(CompletableFuture<Optional<Lease>> waiting, Lease work) {
        cluster.pass(MINUTE);
        assertThat(work.isValid()).isFalse();
        assertThat(waiting).isNotDone();

        work.releaseAsync();
        cluster.pass(MINUTE);
        assertThat(waiting.getNow(Optional.empty())).isPresent();
    }

    private void claimBesideAWaiter() {
        assertThat(run(Verb.ACQUIRE, WAITER).outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(run(Verb.CLAIM, CLAIM).outcome()).isEqualTo(Outcome.HELD);
    }

    /** Sends one command without an engine. A claim's lease had the fencing token 1. */
    private Answer run(Verb verb, Token... tokens) {
        List<Long> fences = List.of(Verb.ACQUIRE, Verb.MINT, Verb.CLAIM).contains(verb) ? List.of(1L) : List.of();
        Command command = new Command(verb, List.of(LOCK), List.of(tokens), TTL.toMillis(), fences, "member");
        return server().data()
                .run(new Call(command, answer -> {}), new Sender(DEFAULTS, DEFAULTS.takeover()), server());
    }

    /** Ends the lease by an outage, and lets all takeover waits pass. */
    private Lease lose(Lease work) {
        interrupt(ModelOutage.Kind.IS_DOWN);
        assertThat(work.isValid()).isFalse(); // The question ends the doubt.
        cluster.pass(MINUTE);
        return work;
    }

    private void interrupt(ModelOutage.Kind kind) {
        server().outage().begin(kind);
        cluster.pass(TTL.multipliedBy(2));
        server().outage().end();
    }

    private Lease work(Member member) {
        return work(member, request(member));
    }

    private Lease work(Member member, LeaseRequest request) {
        Lease lease = cluster.await(member.redlock().acquireAsync(request)).orElseThrow();
        member.redlock().threadLocks().keepOthersOut(lease);
        return lease;
    }

    private CompletableFuture<Optional<Lease>> await(Member member) {
        return member.redlock().acquireAsync(request(member));
    }

    private static LeaseRequest request(Member member) {
        return member.redlock()
                .request(LOCK.name())
                .timeout(LeaseRequest.FOREVER)
                .autoExtend(true);
    }

    private Member member(String id) {
        Member member = cluster.member(id, RedlockOptions.builder());
        RedlockOptions options = member.redlock().options();
        server().longest(options.longestMaxTtl());
        member.link(0).sendAs(options);
        return member;
    }

    private ModelServer server() {
        return cluster.servers().get(0);
    }
}
