// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.recipes.JobStatus.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A task returns after an outage. Its tick is done, unless it may have left work undone. */
@SuppressWarnings("FutureReturnValueIgnored") // The tasks swallow the failures of their calls.
final class ReturningRunTest extends HourlyJobScene {

    enum OtherRun {
        WAITS_FOR_A_THREAD,
        WORKS,
        ENDS_IN_THE_OUTAGE
    }

    @ParameterizedTest
    @EnumSource
    void theLossOfAnotherJobIsNoReasonToRepeat(OtherRun state) {
        Member worker = new Member("worker");
        ScheduledJob another = new ScheduledJob(worker.engine, "another", Schedule.every(HOUR));
        JobRun other = cluster.await(another.begin(tick, another.request(), true), MINUTE)
                .orElseThrow();
        if (state != OtherRun.WAITS_FOR_A_THREAD) {
            other.keepOthersOut();
        }

        worker.work(List.of(), run -> {
            worker.links.forEach(link -> link.down(true));
            if (state == OtherRun.ENDS_IN_THE_OUTAGE) {
                other.succeed();
            }
            play(Outage.LONG_RESTART);
            cluster.pass(MINUTE);
            assertThat(run.peekLoss()).isPresent();
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.RAN);
    }

    /** No scheduler fires such a tick again, so only a repeat of its caller can finish it. */
    @Test
    void aTaskIsCutOffWithATickThatItHasBegunItself() {
        Member worker = new Member("worker");
        ScheduledJob tenant = new ScheduledJob(worker.engine, "north", Schedule.UNKNOWN);

        worker.work(List.of(), run -> {
            JobRun part = cluster.await(tenant.begin(tick, tenant.request(), false), MINUTE)
                    .orElseThrow();
            part.keepOthersOut();
            play(Outage.HANG);
            cluster.await(part.cutOff("it has lost its lock"), MINUTE);
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.FAILED);
    }

    /** The ways in which a lock call fails in an outage. */
    enum Call {
        IS_REFUSED,
        IS_GIVEN_UP,
        GETS_NO_PERMIT,
        LOSES_ITS_LEASE
    }

    @ParameterizedTest
    @EnumSource
    void aFailedCallOfTheTasksThreadCutsItOff(Call call) {
        Member worker = new Member("worker");

        worker.work(List.of(), _ -> failInOutage(worker, call));
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.FAILED);
    }

    @ParameterizedTest
    @EnumSource
    void aFailedCallOfAnotherThreadIsNoReasonToRepeat(Call call) {
        Member worker = new Member("worker");

        worker.work(
                List.of(),
                _ -> CompletableFuture.runAsync(() -> failInOutage(worker, call), Thread::startVirtualThread)
                        .join());
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.RAN);
    }

    @Test
    void aRunThatGoesOnAfterADoubtIsDoneAndKeepsOthersOut() {
        Member other = new Member("other");

        new Member("worker").work(List.of(other), run -> {
            play(Outage.SHORT_HANG);
            assertThat(run.watch().isInDoubt()).isTrue();
            assertThat(run.peekLoss()).isEmpty();
            cluster.pass(MINUTE);
            run.assertLocked();
        });
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
        assertThat(events).containsExactly(Event.RAN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRunThatGoesOnIsRepeatedIfACallHasFailedOrItThrows(boolean swallows) {
        Member worker = new Member("worker");

        worker.job.run(tick, worker.threads::add, run -> {
            if (swallows) {
                worker.engine.acquireAsync(worker.engine.request("customer").timeout(SECOND));
            }
            play(Outage.SHORT_HANG);
            cluster.pass(SECOND.multipliedBy(5));
            run.assertLocked();
            if (!swallows) {
                throw new IllegalStateException("a call of another thread has failed");
            }
        });
        cluster.pass(MINUTE);
        worker.threads.remove().run();
        cluster.pass(SECOND);
        worker.work(List.of(), _ -> {});
        cluster.pass(SECOND);

        assertThat(events).containsExactly(Event.FAILED, Event.RAN);
    }

    @Test
    void aCallThatHasEndedWellIsNoReasonToRepeat() {
        Member worker = new Member("worker");

        worker.work(List.of(), _ -> {
            cluster.await(cluster.await(worker.engine.acquireAsync(worker.engine.request("customer")))
                    .orElseThrow()
                    .releaseAsync());
            play(Outage.LONG_RESTART);
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.RAN);
    }

    /**
     * A grant whose reply the outage has swallowed costs its name a takeover wait. A repeat that began within that wait
     * would fail the same call again, and then count as done.
     */
    @ParameterizedTest
    @CsvSource({"0, true", "1000, true", "0, false", "1000, false"})
    void theRepeatGetsTheLockWhoseGrantTheOutageHasSwallowed(long timeoutMillis, boolean isPermit) {
        Member worker = new Member("worker");
        LeaseRequest customer = worker.engine.request("customer").timeout(SECOND);
        worker.work(List.of(), _ -> {
            worker.links.forEach(link -> link.loseReplies(true));
            worker.engine.acquireAsync(customer);
            cluster.pass(Duration.ofMillis(20));
            assertThat(cluster.holders("customer")).isOne();
            worker.links.forEach(link -> link.down(true));
            cluster.pass(Duration.ofSeconds(15));
            worker.links.forEach(link -> link.loseReplies(false));
            worker.links.forEach(link -> link.down(false));
            cluster.pass(SECOND);
        });
        cluster.pass(SECOND);

        LeaseRequest again = customer.timeout(Duration.ofMillis(timeoutMillis));
        worker.work(List.of(), _ -> {
            CompletableFuture<Optional<Lease>> call = isPermit
                    ? new Permits(worker.engine, 1).acquireAsync(again, Runnable::run)
                    : worker.engine.acquireAsync(again);
            assertThat(cluster.await(call, MINUTE)).isPresent();
        });
        cluster.pass(MINUTE);

        assertThat(events).containsExactly(Event.FAILED, Event.RAN);
    }

    private void failInOutage(Member worker, Call call) {
        LeaseRequest request = worker.engine.request("customer").timeout(SECOND);
        if (call == Call.LOSES_ITS_LEASE) {
            assertThat(cluster.await(worker.engine.acquireAsync(request))).isPresent();
        }
        worker.links.forEach(link -> link.down(true));
        switch (call) {
            case IS_REFUSED -> worker.engine.acquireAsync(request);
            case IS_GIVEN_UP -> worker.engine.acquireAsync(request).cancel(true);
            case GETS_NO_PERMIT -> new Permits(worker.engine, 2).acquireAsync(request, Runnable::run);
            case LOSES_ITS_LEASE -> {}
        }
        play(Outage.LONG_RESTART);
    }

    @ParameterizedTest
    @CsvSource({"LONG_RESTART, 0", "LONG_RESTART, 30", "EMPTY_RESTART, 0", "EMPTY_RESTART, 30"})
    @Tag("thorough")
    void aRunThatEndsLongBeforeRedisReturnsIsDone(Outage outage, long secondsInOutage) {
        Member worker = new Member("worker");
        Member other = new Member("other");

        worker.work(List.of(other), run -> {
            List.of(worker, other).forEach(member -> member.links.forEach(link -> link.down(true)));
            cluster.pass(Duration.ofSeconds(secondsInOutage));
        });
        cluster.pass(MINUTE.multipliedBy(5));
        play(outage);
        cluster.pass(MINUTE);

        assertThat(other.hasBegun()).isFalse();
        assertThat(other.job.status().outcome()).isEqualTo(Outcome.SUCCEEDED);
        assertThat(cluster.holders("report")).isZero();
    }
}
