// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Loss;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.BlockingCall;
import io.camelredlock.core.model.ModelCluster;
import io.camelredlock.core.model.ModelServer;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.recipes.JobStatus.Outcome;
import io.camelredlock.core.spi.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A long run meets an outage. The test plays its faults inside the task. */
final class JobClaimTest extends HourlyJobScene {

    private static final Resource LOCK = Resource.lock("report");
    private static final Duration TTL = RedlockOptions.defaults().ttl();

    @ParameterizedTest
    @CsvSource({
        "1, GUARDED, EMPTY_RESTART", "1, GUARDED, LONG_RESTART", "1, GUARDED, HANG", "1, STRICT, HANG",
        "3, GUARDED, EMPTY_RESTART", "3, GUARDED, LONG_RESTART", "3, GUARDED, HANG", "3, STRICT, EMPTY_RESTART"
    })
    void theRepeatBeginsOnlyAfterTheRun(int nodes, Takeover takeover, Outage outage) {
        cluster = new ModelCluster(nodes, takeover);
        Member worker = new Member("worker");
        Member other = new Member("other");
        Member third = new Member("third");

        worker.work(List.of(other, third), run -> {
            for (int times = 0; times < 2; times++) {
                play(outage);
                cluster.pass(MINUTE.multipliedBy(2));
            }
            assertThat(run.lease().isValid()).isFalse();
            assertThat(List.of(other, third)).noneMatch(Member::hasBegun);
        });
        cluster.pass(takeover == Takeover.STRICT ? MINUTE : SECOND.multipliedBy(2));

        assertThat(List.of(other, third)).filteredOn(Member::hasBegun).hasSize(1);
        assertThat(events).containsExactly(Event.FAILED);
    }

    @ParameterizedTest
    @EnumSource(
            value = Takeover.class,
            names = {"GUARDED", "CLASSIC"})
    void theNextTickOfASingleMemberWaitsToo(Takeover takeover) {
        cluster = new ModelCluster(1, takeover);
        Member worker = new Member("worker");

        worker.work(List.of(), run -> {
            worker.fire(tick.plus(HOUR));
            play(Outage.HANG);
            cluster.pass(MINUTE);
            assertThat(worker.hasBegun()).isFalse();
        });
        cluster.pass(SECOND.multipliedBy(2));

        assertThat(worker.hasBegun()).isTrue();
        assertThat(events).containsExactly(Event.RAN);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("thorough")
    void theStatusShowsAHungRunWithItsMember(Outage outage) {
        Member worker = new Member("worker");
        Member other = new Member("other");

        worker.work(List.of(other), run -> {
            List.of(worker, other).forEach(member -> member.job.watch(null));
            play(outage);
            cluster.pass(HOUR.multipliedBy(2));

            for (JobStatus status : List.of(worker.job.status(), other.job.status())) {
                assertThat(status.outcome()).isEqualTo(Outcome.RUNNING);
                assertThat(status.runner()).contains(worker.engine.options().memberId());
                assertThat(status.due().orElseThrow()).isBefore(now());
            }
        });
    }

    @Test
    void aDeadMemberKeepsNobodyOutForLongerThanATtl() {
        Member worker = new Member("worker");
        Member other = new Member("other");

        loseAndRegain(worker, other, run -> {
            worker.links.forEach(link -> link.down(true));
            assertThat(other.hasBegun()).isFalse();
            cluster.pass(TTL.plusMillis(500));
            assertThat(other.hasBegun()).isTrue();
        });
    }

    @Test
    void aRunThatALaterOneHasOvertakenKeepsNobodyOut() {
        Member worker = new Member("worker");
        Member other = new Member("other");

        worker.work(List.of(other), run -> {
            worker.links.forEach(link -> link.down(true));
            cluster.pass(MINUTE);
            other.threads.remove().run();
            worker.links.forEach(link -> link.down(false));
            cluster.pass(MINUTE);

            other.fire(tick.plus(HOUR));
            cluster.pass(SECOND);
            assertThat(other.hasBegun()).isTrue();
        });
    }

    @Test
    void oneForcedReleaseEndsTheClaimOfAHungRun() {
        Member other = new Member("other");

        loseAndRegain(new Member("worker"), other, run -> {
            cluster.await(other.engine.forceReleaseAsync(LOCK));
            cluster.pass(TTL.plusSeconds(2));
            assertThat(other.hasBegun()).isTrue();
        });
    }

    @Test
    void anAnnouncedReleaseEndsItDuringTheTakeoverWaitToo() {
        Member other = new Member("other");

        new Member("worker").work(List.of(other), run -> {
            play(Outage.EMPTY_RESTART);
            cluster.pass(TTL);
            assertThat(cluster.await(other.engine.forceReleaseAsync(LOCK)).wasHeld())
                    .isTrue();
            cluster.pass(TTL.multipliedBy(2));
            assertThat(other.hasBegun()).isTrue();
        });
    }

    @Test
    void aReleaseFromBeforeTheRunDoesNotEndIt() {
        Member other = new Member("other");
        cluster.pass(SECOND);

        new Member("worker").work(List.of(other), run -> {
            cluster.servers().forEach(server -> server.evict(LOCK, ModelServer.KEY_AND_HASH));
            cluster.pass(MINUTE);
            assertThat(run.lease().isValid()).isFalse();
            assertThat(other.hasBegun()).isFalse();
        });
    }

    @Test
    void maxHoldCountsFromTheStartOfTheRun() {
        Member worker = new Member("worker");
        Member other = new Member("other");
        worker.begin(worker.job.request().maxHold(MINUTE.multipliedBy(2))).keepOthersOut();
        other.fire(tick);

        play(Outage.EMPTY_RESTART);
        cluster.pass(Duration.ofSeconds(115));
        assertThat(other.hasBegun()).isFalse();
        cluster.pass(TTL);

        assertThat(other.hasBegun()).isTrue();
    }

    @Test
    void aPauseSkipsTheRepeat() {
        Member other = new Member("other");
        other.engine.pauses().start(() -> {});

        loseAndRegain(
                new Member("worker"),
                other,
                run -> cluster.await(BlockingCall.begin(
                        cluster.time(), () -> other.engine.pauses().pause("report", "maintenance", "ann", HOUR))));
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
        assertThat(cluster.holders("report")).isZero();
    }

    @Test
    void aCallerOfBeginKeepsNobodyOutUnlessItAsks() {
        Member worker = new Member("worker");
        Member other = new Member("other");
        worker.begin(worker.job.request());
        other.fire(tick);

        play(Outage.HANG);
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isTrue();
    }

    @Test
    void aTickWithATimeoutGivesUpBesideTheMark() {
        Member other = new Member("other");

        loseAndRegain(new Member("worker"), new Member("third"), run -> {
            CompletableFuture<?> turn =
                    other.job.begin(tick, other.job.request().timeout(TTL), true);
            cluster.pass(TTL.multipliedBy(2));
            assertThat(cluster.awaitFailure(turn)).isInstanceOf(TimeoutException.class);
        });
    }

    @Test
    void aForcedReleaseThatLeavesNoRecordEndsTheClaimToo() {
        cluster = new ModelCluster(1, Takeover.CLASSIC);
        Member worker = new Member("worker", RedlockOptions.builder().fencing(false));

        worker.work(List.of(), run -> {
            cluster.servers().get(0).evict(LOCK, ModelServer.KEY_AND_HASH);
            cluster.pass(MINUTE);
            assertThat(cluster.holders("report")).isZero();
        });
    }

    @Test
    void aFirstTickThatTimesOutBehindAPlainLockIsNoRun() {
        Member member = new Member("member");
        cluster.pass(SECOND);
        cluster.await(new Member("other").engine.acquireAsync(member.job.request()));

        cluster.await(
                member.job
                        .begin(tick, member.job.request().timeout(SECOND), true)
                        .exceptionally(late -> Optional.empty()),
                TTL);

        assertThat(member.job.status().outcome()).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aRunThatSucceedsKeepsTheNewLeaseUntilItsMarksAreWritten() {
        Member worker = new Member("worker");
        Member other = new Member("other");
        JobRun run = worker.begin(worker.job.request());
        run.keepOthersOut();
        other.fire(tick);
        play(Outage.HANG);
        cluster.pass(MINUTE);

        worker.links.get(0).refuse(command -> command.verb() == Verb.MARK);
        cluster.await(run.succeed(), MINUTE);
        cluster.pass(MINUTE);
        assertThat(cluster.holders("report")).isOne();
        worker.links.get(0).refuse(command -> false);
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
        assertThat(cluster.holders("report")).isZero();
        assertThat(events).containsExactly(Event.UNWRITTEN, Event.RAN);
    }

    @ParameterizedTest
    @CsvSource({"0, 60", "5000, 60", "60000, 5"})
    void aTaskThatAsksForItsLockAgainGetsItWhileOtherRunsStayOut(long timeoutMillis, long secondsAfterOutage) {
        Member worker = new Member("worker");
        Member other = new Member("other");

        worker.work(List.of(other), run -> {
            play(Outage.HANG);
            cluster.pass(Duration.ofSeconds(secondsAfterOutage));
            LeaseRequest request = worker.job.request().timeout(Duration.ofMillis(timeoutMillis));
            Lease own =
                    cluster.await(worker.engine.acquireAsync(request), MINUTE).orElseThrow();
            cluster.pass(MINUTE);
            own.releaseAsync();
            cluster.pass(MINUTE);

            assertThat(other.hasBegun()).isFalse();
            assertThat(cluster.holders("report")).isPositive();
        });
    }

    @Test
    void aTaskThatBeginsItsTickAgainGetsIt() {
        Member worker = new Member("worker");
        Member other = new Member("other");

        loseAndRegain(worker, other, run -> {
            JobRun again = cluster.await(worker.job.begin(tick, worker.job.request(), true), TTL)
                    .orElseThrow();
            cluster.await(again.succeed().thenRun(again.lease()::releaseAsync));
        });
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 5, 60})
    void aClosingEngineLeavesTheLockOfARunningJobToExpire(int secondsAfterOutage) {
        Member worker = new Member("worker");
        Member other = new Member("other");

        try (CapturedLog log = new CapturedLog()) {
            worker.work(List.of(other), run -> {
                if (secondsAfterOutage >= 0) {
                    play(Outage.HANG);
                    cluster.pass(Duration.ofSeconds(secondsAfterOutage));
                }
                worker.closeEngine();
                cluster.pass(TTL.dividedBy(2));
                assertThat(run.lease().isValid()).isFalse();
                assertThat(other.hasBegun()).isFalse();
                cluster.pass(MINUTE);
                assertThat(other.hasBegun()).isTrue();
            });
            assertThat(log.lines())
                    .filteredOn(line -> line.matches(".*WARN.*closes while it holds.*report.*"))
                    .hasSize(1);
        }
    }

    @Test
    void aRunLearnsThatItsEngineHasClosed() {
        Member worker = new Member("worker");
        AtomicReference<Loss.Reason> heard = new AtomicReference<>();

        worker.work(List.of(), run -> {
            run.lease().addListener((lease, loss) -> heard.set(loss.reason()));
            worker.closeEngine();
        });

        assertThat(heard).hasValue(Loss.Reason.CLOSED);
    }

    @Test
    void aJobThatHasEndedBeforeTheCloseIsDoneAndGetsNoWarning() {
        Member worker = new Member("worker");

        try (CapturedLog log = new CapturedLog()) {
            worker.work(List.of(), run -> worker.engine.threadLocks().drain(Duration.ZERO));
            cluster.pass(SECOND);
            worker.closeEngine();

            assertThat(log.lines()).noneMatch(line -> line.contains("WARN"));
        }
        assertThat(cluster.holders("report")).isZero();
        assertThat(events).containsExactly(Event.RAN);
    }

    @Test
    void aSecondLossOfDataDoesNotHideTheRun() {
        Member worker = new Member("worker");
        Member later = new Member("later");
        List<Instant> repeated = new ArrayList<>();
        worker.job.watch(null);

        loseAndRegain(worker, new Member("other"), run -> {
            play(Outage.EMPTY_RESTART);
            cluster.pass(MINUTE);
            cluster.servers().get(0).links().forEach(link -> link.down(true));
            later.links.forEach(link -> link.down(false));
            later.job.watch(repeated::add);
            cluster.pass(MINUTE);
        });

        assertThat(repeated).containsExactly(tick);
    }

    @Test
    void withoutRepeatsATickThatTheNextOneOvertakesCountsAsFailed() {
        Member worker = new Member("worker");
        Member other = new Member("other");
        other.job.repeat(false);
        worker.begin(worker.job.request());
        worker.links.forEach(link -> link.down(true));

        other.fire(tick.plus(HOUR));
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isTrue();
        assertThat(events).containsExactly(Event.FAILED);
    }

    @Test
    void withoutRepeatsARunThatWasThoughtDeadCanStillSucceed() {
        Member worker = new Member("worker");
        Member other = new Member("other");
        other.job.repeat(false).watch(null);

        worker.work(List.of(other), run -> {
            worker.links.forEach(link -> link.down(true));
            cluster.pass(MINUTE);
            assertThat(other.job.status().outcome()).isEqualTo(Outcome.FAILED);
            worker.links.forEach(link -> link.down(false));
        });
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
        assertThat(other.job.status().outcome()).isEqualTo(Outcome.SUCCEEDED);
    }

    private void loseAndRegain(Member worker, Member other, Consumer<JobRun> rest) {
        worker.work(List.of(other), run -> {
            play(Outage.HANG);
            cluster.pass(MINUTE);
            assertThat(run.lease().isValid()).isFalse();
            assertThat(cluster.holders("report")).isPositive();
            rest.accept(run);
        });
    }
}
