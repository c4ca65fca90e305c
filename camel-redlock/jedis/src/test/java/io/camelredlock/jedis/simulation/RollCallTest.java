// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static io.camelredlock.jedis.simulation.FailoverScene.MAX_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.OrderlyStop;
import io.camelredlock.core.Release;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.model.ModelGroup.Kind;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.model.ModelStore;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.internal.script.LuaData;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;
import io.camelredlock.jedis.simulation.FailoverScene.Contender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Directed schedules for the roll call (S-P). The referee checks every event. Leases and lines last 4 s, and members
 * call every second. A replica lacks all keys unless a test lets it catch up. A <em>ghost</em> is a line that the test
 * writes itself.
 */
@ExtendWith(MutedLog.class)
class RollCallTest {

    /** Enough for a roll call, and less than any takeover wait. */
    private static final long SOON = 2_500;

    private static final long LONG = 20_000;

    private FailoverScene scene = new FailoverScene(Kind.SENTINEL, 1);

    private void on(Kind kind) {
        scene = new FailoverScene(kind, 1);
    }

    private Contender join() {
        return scene.join(Takeover.ROLL_CALL);
    }

    private Contender admitted() {
        Contender member = join();
        scene.pass(SOON);
        assertThat(member.isAdmitted()).isTrue();
        return member;
    }

    private Contender holding(Contender member) {
        member.acquire(MAX_TTL);
        scene.pass(10);
        assertThat(member.holds()).isTrue();
        return member;
    }

    private void failOver(Contender... following) {
        scene.failOver(0);
        scene.pass(1); // A witness must be asked later than before.

        Stream.of(following).forEach(Contender::checkMaster);
        scene.pass(10);
    }

    private void flush(Contender member) {
        scene.server().flush();
        member.link(0).check();
        scene.pass(10);
    }

    private static void leaveBehind(Contender member) {
        member.checkMaster();
        member.hearsOnly();
    }

    private void ghost(String name, String text) {
        scene.callAs(name, "ghost " + text, 0);
    }

    private Contender besideGhost() {
        Contender member = admitted();
        ghost("g", "admitted");
        member.link(0).check();
        scene.pass(10);
        return member;
    }

    /** The member has the latest possible check throughout. */
    private void assertWaits(Contender member, long millis) {
        for (long passed = 0; passed < millis; passed += 100) {
            member.checkMaster();
            member.link(0).check();
            scene.pass(100);
            assertThat(member.isAdmitted()).as("admitted after %d ms", passed).isFalse();
        }
    }

    private void assertAdmittedSoon(Contender member) {
        scene.pass(100);
        member.checkMaster();
        scene.pass(SOON);
        assertThat(member.isAdmitted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SENTINEL", "ADDRESS", "ADDRESS_BY_DEFAULT"})
    void lockAndTermOutlastTwoFailOversAndTheLockPassesOnAtOnce(String kind) {
        on(Kind.valueOf(kind));
        Contender holder = holding(admitted()).compete();
        Contender next = admitted().acquire(MAX_TTL);
        long term = holder.term();
        for (int event = 0; event < 2; event++) {
            scene.group(0).demote();
            failOver(holder, next);
            scene.pass(SOON);
        }
        assertThat(holder.holds()).isTrue();
        assertThat(holder.term()).isPositive().isEqualTo(term);
        holder.lease().releaseAsync();
        scene.pass(500);
        assertThat(next.holds()).isTrue();
    }

    @Test
    void holderOnTheOldMasterIsOutwaitedAndNamed() {
        Contender rival = admitted();
        Contender holder = holding(admitted());
        leaveBehind(holder);
        failOver(rival);
        rival.acquire(MAX_TTL);
        scene.pass(1_000);
        assertThat(rival.engine().takeoverDelay().orElseThrow().message())
                .contains("Missing: " + holder.election().memberId());
        scene.pass(LONG);
        assertThat(rival.holds()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2_600, 6_100})
    void holderThatStopsCallingIsRememberedUntilItsLeaseIsOver(int silentMillis) {
        Contender rival = admitted();
        Contender holder = holding(admitted());
        holder.link(0).refuse(command -> command.verb() == Verb.ROLL);
        scene.pass(silentMillis);
        leaveBehind(holder);
        failOver(rival);
        rival.acquire(MAX_TTL);
        scene.pass(LONG);
        assertThat(rival.holds()).isTrue();
    }

    @Test
    void grantEndsWithTheLine() {
        Contender member = admitted();
        member.link(0).refuse(command -> command.verb() == Verb.ROLL);
        scene.pass(2_000);
        assertThat(holding(member).lease().remaining()).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void lineLapsesWithItsMandate() {
        Contender member = admitted();
        leaveBehind(member);
        scene.pass(MAX_TTL.toMillis());
        assertThat(member.isAdmitted()).isFalse();
    }

    @Test
    void outageThatKeepsTheServerCostsNoWait() {
        List<Contender> members = List.of(admitted(), admitted());
        members.forEach(member -> member.link(0).down(true));
        scene.pass(LONG);
        members.forEach(member -> member.link(0).down(false));
        scene.pass(SOON);
        assertThat(members).allMatch(Contender::isAdmitted);
    }

    /** The member has not seen its last call, so its lapsed line looks like a living member's. */
    @Test
    void outageThatBeginsWithALostReplyCostsNoWait() {
        Contender member = admitted();
        member.link(0).refuse(command -> {
            member.link(0).loseReplies(command.verb() == Verb.ROLL);
            return false;
        });
        scene.pass(SOON);
        member.link(0).down(true);
        scene.pass(2_000);
        member.link(0).refuse(command -> false);
        member.link(0).loseReplies(false);
        member.link(0).down(false);
        scene.pass(SOON);
        assertThat(member.isAdmitted()).isTrue();
    }

    @Test
    void eachArrivalAndEachRestoredProcessHasANewName() {
        Contender member = admitted();
        List<String> seen = new ArrayList<>(scene.lines());
        member.engine().afterRestore();
        assertAdmittedSoon(member);
        seen.addAll(scene.lines());
        flush(member);
        seen.addAll(scene.lines());
        assertThat(seen).map(line -> line.split(" ", -1)[1]).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void evictedLineBeginsARollCall() {
        Contender member = besideGhost();
        scene.server().evictRoll();
        assertWaits(member, 3_000);
    }

    @Test
    void deadMemberIsReportedAndThenForgotten() {
        Contender member = besideGhost();
        scene.pass(3_500);
        assertThat(member.engine().rollCallObstacle().orElseThrow()).contains("ghost");
        scene.pass(SOON);
        assertThat(member.engine().rollCallObstacle()).isEmpty();
        failOver(member);
        assertThat(member.isAdmitted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppingMemberRemovesItsLine(boolean isWorking) {
        Contender member = holding(admitted());
        if (isWorking) {
            member.lease().abandon();
        }
        OrderlyStop.begin(member.engine());
        scene.pass(1_500);
        assertThat(scene.lines()).isEmpty();
    }

    @Test
    void memberListsNobodyBeforeAReplyAsAdmitted() {
        ghost("g", "waiting");
        List<String> texts = new ArrayList<>();
        join().link(0)
                .refuse(command -> !texts.add(command.tokens().get(2).value().split(" ", 2)[1]));
        scene.pass(SOON);
        assertThat(texts).containsSubsequence("waiting", "admitted", "admitted g");
    }

    @Test
    void admissionEndsTheWaitOfALeaderToo() {
        on(Kind.ADDRESS);
        Contender member = admitted();
        failOver(member);
        member.compete();
        scene.pass(100);
        assertThat(member.term()).isPositive();
    }

    @Test
    void admittedMemberStillOutwaitsAnEvictedLock() {
        Contender rival = admitted();
        holding(admitted());
        scene.server().evict(Resource.lock("lock"), ModelServer.KEY_AND_HASH);
        rival.acquire(MAX_TTL);
        scene.pass(LONG);
        assertThat(rival.holds()).isTrue();
    }

    @Test
    void grantOnOtherDataStartsNoLease() {
        Contender rival = admitted();
        scene.server().save();
        holding(admitted());
        scene.server().rewind(); // The marker stays, so the script grants.
        rival.acquire(MAX_TTL);
        scene.pass(LONG);
        assertThat(rival.holds()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void attemptThatMeetsAFlushCostsTheHolderNothing(boolean runsScripts) {
        scene = new FailoverScene(Kind.SENTINEL, 1, new ShippedRoutes(runsScripts ? new LuaData() : new ModelStore()));
        Contender rival = admitted();
        Contender holder = holding(admitted());
        scene.server().flush();
        rival.acquire(MAX_TTL);
        scene.pass(LONG);
        assertThat(holder.holds()).isTrue();
    }

    @Test
    void deadlineStaysUntilAdmission() {
        Contender holder = holding(besideGhost());
        scene.group(0).demote();
        failOver(holder);
        scene.pass(3_000);
        assertThat(holder.lease().remaining()).isPositive().isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void leaseThatCannotReclaimItsKeyGoesOnAndItsReleaseEndsTheRollCall() {
        Contender rival = admitted();
        Contender holder = holding(admitted());
        holder.link(0).refuse(command -> command.verb() == Verb.RECLAIM);
        failOver(holder, rival);
        rival.acquire(MAX_TTL);
        scene.pass(1_500);
        assertThat(holder.holds()).isTrue();
        CompletionStage<Release> release = holder.lease().releaseAsync();
        scene.pass(1_200);
        assertThat(release).isCompletedWithValue(Release.RELEASED);
        assertThat(rival.holds()).isTrue();
    }

    /** The extension is under way when the member has not seen the new data yet. */
    @Test
    void keyThatNewDataLacksEndsNoLease() {
        Contender holder = holding(admitted());
        scene.server().flush();
        holder.lease().extendAsync(MAX_TTL);
        scene.pass(LONG);
        assertThat(holder.holds()).isTrue();
    }

    @Test
    void leaseThatTheReplicaMissedCostsNoOtherLeaseAndNoWait() {
        on(Kind.ADDRESS);
        Contender other = holding(admitted());
        Contender late = admitted();
        scene.group(0).demote();
        CompletionStage<Optional<Lease>> job =
                late.engine().acquireAsync(late.engine().request("job").autoExtend(true));
        scene.pass(10);
        failOver(other, late);

        assertAdmittedSoon(other);

        scene.pass(LONG);
        assertThat(other.holds()).isTrue();
        assertThat(job)
                .isCompletedWithValueMatching(lease -> lease.orElseThrow().isValid());
    }

    @Test
    void releaseThatTheReplicaMissedIsRepeated() {
        Contender member = holding(admitted());
        scene.group(0).demote();
        member.lease().releaseAsync();
        scene.pass(10);
        failOver(member);
        holding(member);
    }

    @Test
    void abandonedLeaseBlocksTheSignature() {
        Contender member = holding(admitted());
        member.lease().abandon();
        failOver(member);
        assertWaits(member, 3_000);
    }

    @Test
    void handOverWorksAfterAMoveButNotAcrossOne() {
        Contender giver = holding(admitted());
        scene.group(0).demote();
        failOver(giver);
        scene.pass(100);
        CompletionStage<String> moved = giver.lease().handoverAsync(MAX_TTL);
        scene.pass(10);
        Contender adopter = join();
        CompletionStage<String> again = moved.thenCompose(
                        text -> adopter.engine().adoptAsync(text, as -> as))
                .thenCompose(lease -> lease.handoverAsync(MAX_TTL));
        scene.pass(SOON);
        assertThat(again).isCompleted();
        scene.group(0).demote();
        failOver(giver, adopter);
        CompletionStage<Lease> late = again.thenCompose(text -> giver.engine().adoptAsync(text, as -> as));
        scene.pass(SOON);
        assertThat(late).failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(LeaseLostException.class);
    }

    @Test
    void nameThatOnlyAnotherSignerKnowsMustSignToo() {
        Contender member = besideGhost();
        flush(member);
        ghost("g2", "signed g h");
        assertWaits(member, 1_000);
        ghost("h2", "signed h");
        scene.pass(1_100);
        assertThat(member.isAdmitted()).isTrue();
    }

    @Test
    void signatureThatVanishesTakesNoNameFromAnAbridgedOne() {
        ghost("h", "waiting");
        Contender member = holding(besideGhost());
        member.link(0).refuse(command -> command.verb() == Verb.RECLAIM);
        flush(member);
        ghost("g2", "signed g h");
        assertWaits(member, 200);
        member.link(0).refuse(command -> false);
        assertWaits(member, 1_000);
        assertThat(scene.lines()).filteredOn(line -> line.contains(" signed ")).hasSize(2);

        scene.callAs("g2", "", 0);

        assertWaits(member, 1_000);
    }

    @Test
    void memberThatMovesOnUnadmittedEndsNoRollCall() {
        Contender member = besideGhost();
        flush(member);
        flush(member);
        ghost("g2", "signed g");
        assertWaits(member, 3_000);
    }

    @Test
    void rollCallEndsOnlyWhileThePreviousLineLasts() {
        on(Kind.ADDRESS);
        Contender member = besideGhost();
        flush(member);
        scene.pass(MAX_TTL.toMillis());
        ghost("g2", "signed g");
        assertWaits(member, 3_000);
    }

    @Test
    void holderOfAnotherModeIsOutwaited() {
        Contender holder = holding(scene.join(Takeover.GUARDED));
        Contender rival = admitted();
        leaveBehind(holder);
        failOver(rival);
        rival.acquire(MAX_TTL);
        scene.pass(7_000);
        assertThat(rival.holds()).isTrue();
        assertThat(rival.engine().rollCallObstacle().orElseThrow()).contains("takeover=guarded");
    }

    /** Such a member of the previous release would sign after it has overtaken a holder (S-J7). */
    @Test
    void wordOfThePreviousRollCallStopsTheSigning() {
        scene.group(0).traces(scene.server()).noteMode("rollcall", Duration.ofMinutes(1));
        Contender member = admitted();
        flush(member);
        assertWaits(member, 3_000);
    }

    /** A promoted replica may lack the note of a member that still holds. */
    @Test
    void noteThatHasGoneStillStopsTheSigning() {
        scene.group(0).traces(scene.server()).noteMode("guarded", Duration.ofSeconds(1));
        Contender member = admitted();
        scene.pass(SOON);
        flush(member);
        assertWaits(member, 3_000);
    }

    @Test
    void manyMembersSkipAnUnchangedRollAndStillNoticeWhoComesAndGoes() {
        scene = new FailoverScene(Kind.NEVER_MOVES, 1, new ShippedRoutes(new LuaData()));
        List<Contender> members =
                new ArrayList<>(Stream.generate(this::join).limit(17).toList());
        scene.pass(SOON);
        List<Long> stamps = new ArrayList<>();
        members.getFirst()
                .link(0)
                .refuse(command -> !stamps.add(command.fences().getLast()));
        scene.pass(4_000);
        assertThat(stamps).filteredOn(stamp -> stamp != 0).hasSize(2);

        members.removeLast().kill();
        members.add(holding(admitted()));
        scene.pass(6_000);
        scene.server().forget();
        scene.pass(SOON);

        assertThat(members).allMatch(Contender::isAdmitted);
        assertThat(members.getLast().holds()).isTrue();
    }

    /** A limit that the manual states. */
    @Test
    void memberOfAnotherModeThatStartsJustBeforeTheEventCanHoldToo() {
        Contender rival = admitted();
        leaveBehind(holding(scene.joinWithoutComparingModes()));
        failOver(rival);
        rival.acquire(MAX_TTL);
        assertThatThrownBy(() -> scene.pass(SOON)).hasMessageContaining("two hold at once");
    }

    @Test
    void tokensOfAStoppedMemberAreOutgrownOnAServerWhoseClockIsBehind() {
        Contender next = admitted();
        OrderlyStop.begin(holding(admitted()).engine());
        scene.pass(10);
        next.link(0).check();
        scene.pass(10);
        scene.group(0).standby().stepClock(Duration.ofMillis(-1_400));
        failOver(next);
        next.acquire(MAX_TTL);
        scene.pass(3_000);
        assertThat(next.holds()).isTrue();
    }

    /** The longest hold and a lease on the old master each leave a margin of one drift, here 42 ms. */
    @ParameterizedTest
    @ValueSource(strings = {"GUARDED", "ROLL_CALL"})
    void lastTokenOfTheOldMasterIsOutgrownIfTheClocksAgree(String mode) {
        Contender rival = rivalOfALastGrant(Takeover.valueOf(mode), Duration.ofMillis(80));

        scene.pass(SOON);

        assertThat(rival.holds()).isTrue();
    }

    /** A limit that the manual states. */
    @ParameterizedTest
    @ValueSource(strings = {"GUARDED", "ROLL_CALL"})
    void lastTokenOfTheOldMasterStaysAheadOfAClockThatIsFarBehind(String mode) {
        rivalOfALastGrant(Takeover.valueOf(mode), Duration.ofSeconds(2));

        assertThatThrownBy(() -> scene.pass(SOON))
                .hasMessageFindingMatch("token \\d+ after")
                .hasMessageNotContaining("two hold");
    }

    /** One member stays on the old master, and acquires there just before its mandate ends. */
    private Contender rivalOfALastGrant(Takeover mode, Duration clockBehind) {
        Contender rival = scene.join(mode);
        Contender staying = scene.join(mode);
        scene.pass(2 * SOON);
        leaveBehind(staying);
        scene.group(0).standby().stepClock(clockBehind.negated());
        failOver(rival);
        rival.acquire(MAX_TTL);
        scene.pass(3_920);
        holding(staying);
        return rival;
    }

    @Test
    void noProposalLiesBelowTheReportedTokens() {
        long top = scene.server().nowMillis() + 300;
        scene.callAs("g", "", top);
        Contender member = join().acquire(MAX_TTL);
        scene.pass(100);
        assertThat(member.lease().fencingToken()).isGreaterThanOrEqualTo(top * 1024);
    }

    @Test
    void newcomerOutwaitsASilentLineAndTheLag() {
        on(Kind.ADDRESS);
        ghost("g", "admitted");
        Contender member = join();
        assertWaits(member, 5_500);
        assertAdmittedSoon(member);
    }

    @Test
    void newcomerNeedsACheckAfterItsWait() {
        on(Kind.ADDRESS);
        ghost("g", "admitted");
        Contender member = join();
        assertWaits(member, 5_000);
        leaveBehind(member);
        assertWaits(member, 3_000);
    }

    @Test
    void newcomerOnNewDataWaitsTheLagLongerThanUsual() {
        on(Kind.ADDRESS);
        failOver();
        Contender member = join();
        assertWaits(member, 11_000);
        assertAdmittedSoon(member);
    }

    @Test
    void evictionsMayHideALineButDoNotKeepANewcomerOutForEver() {
        ghost("g", "admitted");
        scene.server().evictRoll();
        Contender member = join();
        assertWaits(member, 4_000);
        scene.server().evict(Resource.lock("other"), 0);
        assertAdmittedSoon(member);
    }

    @Test
    void callerGivesUpOnALongerFallBackOnlyAtItsTimeout() {
        on(Kind.ADDRESS);
        Contender member = besideGhost();
        failOver(member);
        CompletableFuture<Optional<Lease>> lease =
                member.engine().acquireAsync(member.engine().request("lock").timeout(Duration.ofSeconds(8)));
        scene.pass(7_500);
        assertThat(lease).isNotDone();
        scene.pass(1_000);
        assertThat(lease)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(TakeoverPendingException.class);
        assertThat(scene.server().count(Verb.ACQUIRE)).isZero();
    }

    @Test
    void eachCheckCostsOneCallAndALockNone() {
        Contender member = admitted();
        failOver(member);
        List<Verb> sent = new ArrayList<>();
        member.link(0).refuse(command -> !sent.add(command.verb()));
        for (int lock = 0; lock < 30; lock++) {
            CompletionStage<Optional<Lease>> attempt =
                    member.engine().acquireAsync(member.engine().request("lock").timeout(Duration.ZERO));
            attempt.thenAccept(lease -> lease.orElseThrow().releaseAsync());
            scene.pass(100);
        }
        assertThat(sent.stream().collect(Collectors.groupingBy(verb -> verb, Collectors.counting())))
                .isEqualTo(Map.of(Verb.ACQUIRE, 30L, Verb.RELEASE, 30L, Verb.ROLL, 3L));
    }
}
