// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Release;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelCluster.Member;
import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.recipes.JobStatus;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.MarkAction;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that extend leases but refuse marks, with default options and in virtual time. */
@Tag("thorough")
final class MarkResenderTest {

    private static final Duration MOMENT = Duration.ofSeconds(5);

    private final ModelCluster cluster = new ModelCluster(3);
    private final Member member = cluster.member("a");
    private final Redlock redlock = member.redlock();
    private final Marks marks = redlock.marks("orders", Duration.ofDays(1));

    private void refuseMarks(boolean refuses) {
        member.links().forEach(link -> link.refuse(command -> refuses && command.verb() == Verb.MARK));
    }

    private void finishUnmarked() {
        Lease lease = cluster.await(
                        redlock.acquireAsync(marks.request("7").autoExtend(true).maxHold(Duration.ofSeconds(30))))
                .orElseThrow();
        refuseMarks(true);
        assertThat(marks.keepWriting("7", 3, lease)).isTrue();
        assertThat(cluster.await(lease.releaseAsync())).isEqualTo(Release.RELEASED);
    }

    @Test
    void theLeaseOutlastsItsMaxHoldAndEndsWithTheMark() {
        finishUnmarked();
        cluster.pass(Duration.ofMinutes(2));
        assertThat(redlock.leases()).isOne();

        refuseMarks(false);
        cluster.pass(MOMENT);

        assertThat(redlock.leases()).isZero();
        assertThat(cluster.await(marks.readAsync("7"))).hasValue(3);
    }

    @Test
    void theMemberGivesUpAfterAnHour() {
        finishUnmarked();
        cluster.pass(Duration.ofMinutes(59));
        assertThat(redlock.leases()).isOne();

        cluster.pass(Duration.ofSeconds(61));

        assertThatNothingIsLeft();
    }

    private void cutOff(boolean isCutOff) {
        member.links().forEach(link -> link.down(isCutOff));
    }

    /** The lease has ended before the engine takes over the write, as after a write that was tried for one ttl. */
    private void finishCutOff() {
        Lease lease = cluster.await(redlock.acquireAsync(marks.request("7").autoExtend(true)))
                .orElseThrow();
        cutOff(true);
        cluster.pass(redlock.options().ttl());
        assertThat(marks.keepWriting("7", 3, lease)).isFalse();
        lease.releaseAsync();
    }

    private Marks marksOfOther() {
        return cluster.member("b").redlock().marks("orders", Duration.ofDays(1));
    }

    /** Marks.clear blocks, so it cannot run in virtual time. */
    private void clearFromOutside() {
        Command clear = new Command(
                Verb.MARK, List.of(new MarkNames("orders").all()), List.of(), 0, MarkAction.CLEAR.with(0), "b");
        cluster.servers().forEach(server -> server.execute(clear));
    }

    private void acceptOnlyReadsOfMarks() {
        member.links()
                .forEach(link -> link.refuse(
                        command -> command.verb() == Verb.MARK && MarkAction.of(command) != MarkAction.READ));
    }

    @Test
    void theAttemptsOutlastALostLease() {
        finishUnmarked();
        cluster.await(redlock.forceReleaseAsync(marks.request("7").resources().get(0)));
        cluster.pass(MOMENT);
        assertThat(redlock.leases()).isZero();

        refuseMarks(false);
        cluster.pass(MOMENT);

        assertThat(cluster.await(marksOfOther().readAsync("7"))).hasValue(3);
    }

    @Test
    void theMarkGoesOutAsSoonAsTheNodesReturn() {
        clearFromOutside(); // a clear before the work does not concern its mark
        cluster.pass(Duration.ofSeconds(1));
        finishCutOff();
        cluster.pass(Duration.ofMinutes(59));

        cutOff(false);
        cluster.pass(Duration.ofMillis(20));

        assertThat(cluster.await(marksOfOther().readAsync("7"))).hasValue(3);
    }

    @Test
    void aLateMarkDoesNotLowerANewerOne() {
        finishCutOff();
        cluster.await(marksOfOther().writeAsync("7", 4));

        cutOff(false);
        cluster.pass(MOMENT);

        assertThat(cluster.await(marks.readAsync("7"))).hasValue(4);
    }

    @Test
    void aLateMarkDoesNotUndoAClearThatItsMemberHasMissed() {
        finishCutOff();
        clearFromOutside();
        cluster.pass(Duration.ofMinutes(30));

        cutOff(false);

        assertThat(cluster.await(marks.readAsync("7"))).isEmpty();
        assertThatNothingIsLeft();
    }

    @Test
    void aMemberFindsItsOwnMarkBeforeTheNodesTakeIt() {
        finishCutOff();
        acceptOnlyReadsOfMarks();
        cutOff(false);
        cluster.pass(MOMENT);

        assertThat(cluster.await(marks.readAsync("7"))).hasValue(3);
        assertThat(cluster.await(marks.readAsync("8"))).isEmpty();
        assertThat(cluster.await(marksOfOther().readAsync("7"))).isEmpty();
    }

    @Test
    void aMemberFindsTheMarkOfAWriteThatItStillRepeats() {
        acceptOnlyReadsOfMarks();
        CompletionStage<Void> writing = marks.timeout(MOMENT).writeAsync("7", 3);
        cluster.pass(Duration.ofSeconds(1));
        Lease again = cluster.await(redlock.acquireAsync(marks.request("7"))).orElseThrow();

        assertThat(marks.isNew(again)).isFalse();
        assertThat(cluster.await(marks.readAsync("7"))).hasValue(3);

        cluster.pass(MOMENT);
        assertThat(writing).isCompletedExceptionally();
        assertThat(cluster.await(marks.readAsync("7"))).isEmpty();
    }

    @Test
    void aMemberDoesNotRepeatItsTickWhileItWritesTheEndOfItsRun() {
        ScheduledJob job = new ScheduledJob(redlock, "report", Schedule.withFixedDelay(Duration.ofHours(1)));
        Instant tick = Instant.ofEpochMilli(cluster.time().wallMillis());
        JobRun run = cluster.await(job.begin(tick, job.request(), true)).orElseThrow();
        acceptOnlyReadsOfMarks();
        run.succeed();
        cluster.await(run.lease().releaseAsync());

        assertThat(cluster.await(job.begin(tick, job.request(), true), MOMENT)).isEmpty();
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.await(job.begin(tick, job.request(), true), MOMENT)).isEmpty();
    }

    @Test
    void aFailedRunDoesNotLookSuccessfulWhileItsMemberWritesItsEnd() {
        ScheduledJob job = new ScheduledJob(redlock, "report", Schedule.withFixedDelay(Duration.ofHours(1)));
        Instant tick = Instant.ofEpochMilli(cluster.time().wallMillis());
        JobRun run = cluster.await(job.begin(tick, job.request(), true)).orElseThrow();
        acceptOnlyReadsOfMarks();
        run.fail("the printer is on fire");

        assertThat(cluster.await(job.begin(tick, job.request(), true), MOMENT)).isEmpty();

        assertThat(job.status().outcome()).isEqualTo(JobStatus.Outcome.FAILED);
    }

    @Test
    void aLateMarkDoesNotUndoTheForgetOfAnotherMember() {
        finishUnmarked();
        // Marks.forget blocks, so it cannot run in virtual time.
        Command forget = new Command(
                Verb.MARK, List.of(new MarkNames("orders").mark("7")), List.of(), 0, MarkAction.FORGET.with(0), "b");
        cluster.servers().forEach(server -> server.execute(forget));

        refuseMarks(false);
        cluster.pass(MOMENT);

        assertThatNothingIsLeft();
    }

    private void assertThatNothingIsLeft() {
        assertThat(redlock.leases()).isZero();
        refuseMarks(false);
        cluster.pass(MOMENT);
        assertThat(cluster.await(marks.readAsync("7"))).isEmpty();
    }

    @Test
    void aWaitingMemberRepeatsNoTickAndKeepsThePause() {
        Schedule pausing = Schedule.withFixedDelay(Duration.ofHours(1));
        Instant tick = Instant.ofEpochMilli(cluster.time().wallMillis());
        ScheduledJob job = new ScheduledJob(redlock, "report", pausing);
        ScheduledJob other = new ScheduledJob(cluster.member("b").redlock(), "report", pausing);
        JobRun run = cluster.await(job.begin(tick, job.request(), true)).orElseThrow();
        CompletableFuture<Optional<JobRun>> waiting = other.begin(tick, other.request(), true);
        refuseMarks(true);

        cluster.await(
                run.succeed().thenRun(run.lease()::releaseAsync),
                redlock.options().ttl().plusSeconds(1));
        cluster.pass(Duration.ofMinutes(1));
        refuseMarks(false);

        assertThat(cluster.await(waiting, MOMENT)).isEmpty();
        assertThat(other.status().outcome()).isEqualTo(JobStatus.Outcome.SUCCEEDED);
        assertThat(cluster.await(other.begin(tick.plusSeconds(1), other.request(), true)))
                .isEmpty();
    }
}
