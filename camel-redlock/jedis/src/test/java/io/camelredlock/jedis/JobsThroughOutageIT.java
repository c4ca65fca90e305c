// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.recipes.JobStatus.Event;
import io.camelredlock.core.recipes.JobStatus.Outcome;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The run of a nightly job meets an outage of Redis, or its member dies. Only the ttl is shortened. */
@Tag("thorough")
final class JobsThroughOutageIT {

    private static final Duration TTL = Duration.ofSeconds(2);
    private static final long DAY = Duration.ofDays(1).toMillis();

    @RegisterExtension
    final Engines engines = new Engines();

    private final Instant tick = Instant.ofEpochMilli(System.currentTimeMillis() - 1_000);
    private final Schedule nightly = Schedule.of(after ->
            tick.plusMillis((Math.floorDiv(after.toEpochMilli() - tick.toEpochMilli(), DAY) + 1) * DAY));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private final RedlockOptionsBuilder options = Engines.ttl(TTL);
    private RedisNodes nodes = RedisNodes.start(1);

    @AfterEach
    void stop() {
        mayEnd.countDown();
        members.forEach(Member::stop);
        threads.shutdown();
        nodes.close();
    }

    @Test
    void aTaskThatReturnsIsDoneAfterARestart() {
        runThroughRestart();
    }

    @Test
    @Tag("slow")
    void aTaskThatReturnsIsDoneAfterARestartOfThreeNodes() {
        nodes.close();
        nodes = RedisNodes.start(3);

        runThroughRestart();
    }

    private void runThroughRestart() {
        Member first = new Member("first").work(run -> {});
        Member second = new Member("second").standBy();
        restartEmpty(first);

        mayEnd.countDown();

        second.awaitOutcome(Outcome.SUCCEEDED);
        await().until(() -> !events.isEmpty());
        assertThat(notes).containsExactly("first begins", "first ends");
        assertThat(events).containsExactly(Event.RAN);
    }

    /** The ways in which a task may come to leave work undone. */
    enum Sign {
        LOSS,
        LEASE,
        FAILED_LOCK_CALL,
        UNREAD_KEY,
        LOSS_IN_OWN_LOCK
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void aTaskThatMayHaveStoppedEarlyIsRepeated(Sign sign) {
        Member first = new Member("first");
        LeaseRequest own = first.engine.request("report");
        first.watch().job.run(tick, threads, run -> {
            notes.add("first begins");
            if (sign == Sign.LOSS_IN_OWN_LOCK) {
                assertThatThrownBy(() -> first.engine.use(own, (_, _) -> awaitOutage()))
                        .isInstanceOf(LeaseLostException.class);
            }
            awaitOutage();
            switch (sign) {
                case LOSS -> run.loss();
                case LEASE -> run.lease();
                case FAILED_LOCK_CALL ->
                    assertThatThrownBy(() -> first.engine.tryAcquire("customer"))
                            .isInstanceOf(RedlockException.class);
                case UNREAD_KEY ->
                    assertThatThrownBy(() -> new Once(first.engine, "mails").isDone("ann"))
                            .isInstanceOf(RedlockException.class);
                case LOSS_IN_OWN_LOCK -> {}
            }
            notes.add("first ends");
        });
        await().until(() -> notes.remove("waits"));
        Lease lease = first.engine.admin().leases().get(0).lease();
        nodes.get(0).kill();
        await().until(() -> lease.loss().isPresent());
        mayEnd.countDown();
        await().until(() -> notes.contains("first ends"));

        nodes.get(0).restartEmpty();

        first.awaitOutcome(Outcome.SUCCEEDED);
        assertThat(notes).containsExactly("first begins", "first ends", "first begins", "first ends");
    }

    private boolean awaitOutage() throws InterruptedException {
        if (mayEnd.getCount() > 0) {
            notes.add("waits");
        }
        mayEnd.await();
        return true;
    }

    @Test
    @Tag("slow")
    void aManualRunWaitsForTheJobAfterARestart() {
        Member first = new Member("first").work(run -> {});
        Redlock manual = engines.connected(nodes, TTL);
        CompletableFuture<Optional<Lease>> byHand =
                manual.acquireAsync(manual.request("report").timeout(PATIENCE));
        await().until(() -> manual.waiters() > 0);

        first.links.cut(); // The job's member returns last, so the manual run is there first.
        nodes.get(0).kill();
        nodes.get(0).restartEmpty();
        await().until(() -> !nodes.get(0).keys("redlock-node:roll").isEmpty());
        first.links.heal();

        await().during(TTL.multipliedBy(4)).until(() -> !byHand.isDone());
        mayEnd.countDown();
        assertThat(byHand).succeedsWithin(PATIENCE).matches(Optional::isPresent);
    }

    @Test
    @Tag("slow")
    void noRunBeginsBesideOneWhoseExtensionsRedisHasRefused() {
        options.maxTtl(Duration.ofSeconds(10)).driftFactor(0.03); // The wait after a refusal is half of it.
        Member first = new Member("first").work(run -> {});
        Member second = new Member("second").standBy();
        RedisNode redis = nodes.get(0);

        redis.command("CONFIG", "SET", "min-replicas-to-write", "1");
        await().during(TTL).until(() -> redis.get("redlock:report").isEmpty());
        first.links.cut(); // The job's member returns last.
        redis.command("CONFIG", "SET", "min-replicas-to-write", "0");
        await().until(() -> redis.get("redlock:report").isPresent());
        first.links.heal();

        await().during(TTL.multipliedBy(4)).until(() -> notes.size() == 1);
        mayEnd.countDown();
        second.awaitOutcome(Outcome.SUCCEEDED);
        assertThat(notes).containsExactly("first begins", "first ends");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aRunThatAnEmptyRestartCutsOffIsRepeated(boolean isDeployed) {
        Member first = new Member("first").work(JobRun::lease);
        restartEmpty(first);

        if (isDeployed) {
            await().until(first.engine::hasQuorum);
            first.stop();
        }
        mayEnd.countDown();

        Member next = isDeployed ? new Member("second").watch() : first;
        next.awaitOutcome(Outcome.SUCCEEDED);
        assertThat(notes)
                .filteredOn(note -> note.endsWith("begins"))
                .containsExactly("first begins", next.id + " begins");
    }

    @Test
    @Tag("slow")
    void withoutRepeatsARunThatStopsAtItsLossFailsAndCanRunAgain() {
        Member first = new Member("first").withoutRepeats().work(JobRun::loss);
        Member second = new Member("second").withoutRepeats().standBy();
        restartEmpty(first);

        mayEnd.countDown();

        second.awaitOutcome(Outcome.FAILED);
        assertFailedOnceAndRunsAgain(second);
    }

    @Test
    void withoutRepeatsAWaitingMemberFailsTheTickOfADeadOne() {
        Member first = new Member("first").withoutRepeats().work(run -> {});
        Member second = new Member("second").withoutRepeats().standBy();

        first.die();

        second.awaitOutcome(Outcome.FAILED);
        assertFailedOnceAndRunsAgain(second);
    }

    @Test
    @Tag("slow")
    void withoutRepeatsALaterMemberFailsTheTickOfADeadOne() {
        new Member("first").withoutRepeats().work(run -> {}).die();

        Member second = new Member("second").withoutRepeats().watch();

        second.awaitOutcome(Outcome.FAILED);
        assertFailedOnceAndRunsAgain(second);
    }

    @Test
    @Tag("slow")
    void withoutRepeatsAWaitingMemberRemembersTheRunThatRedisHasForgotten() {
        Member first = new Member("first").withoutRepeats().work(run -> {});
        Member second = new Member("second").withoutRepeats().standBy();

        first.die();
        nodes.get(0).kill();
        nodes.get(0).restartEmpty();

        second.awaitOutcome(Outcome.FAILED);
        assertFailedOnceAndRunsAgain(second);
    }

    @Test
    void withoutRepeatsATickWhoseWorkNeverStartedStillRuns() {
        ExecutorService stopped = Executors.newSingleThreadExecutor();
        stopped.shutdown();
        new Member("first").withoutRepeats().job.run(tick, stopped, run -> notes.add("first begins"));
        await().until(() -> events.contains(Event.FAILED));

        new Member("second").withoutRepeats().watch().awaitOutcome(Outcome.SUCCEEDED);

        assertThat(notes).containsExactly("second begins", "second ends");
    }

    private void assertFailedOnceAndRunsAgain(Member member) {
        await().until(() ->
                !events.isEmpty() && nodes.get(0).get("redlock:report").isEmpty());
        assertThat(notes).filteredOn(note -> note.endsWith("begins")).containsExactly("first begins");
        assertThat(events).containsExactly(Event.FAILED);

        assertThat(member.job.runAgain()).isEqualTo(tick);

        member.awaitOutcome(Outcome.SUCCEEDED);
        assertThat(notes).filteredOn(note -> note.endsWith("begins")).hasSize(2);
    }

    /** The question for the loss ends the doubt of the lease, which would otherwise go on after the restart. */
    private void restartEmpty(Member worker) {
        nodes.forEach(RedisNode::kill);
        await().until(() -> worker.lease().loss().isPresent());
        nodes.forEach(RedisNode::restartEmpty);
    }

    /** A member with the job, behind links of its own. */
    private final class Member {

        final String id;
        final NodeLinks links = nodes.links();
        final Redlock engine = engines.connected(links.addresses(), options);
        final ScheduledJob job = new ScheduledJob(engine, "report", nightly);
        private final CompletableFuture<Lease> lease = new CompletableFuture<>();

        Member(String id) {
            this.id = id;
            job.addListener(events::add);
            members.add(this);
        }

        Member withoutRepeats() {
            job.repeat(false);
            return this;
        }

        Member watch() {
            job.watch(again -> {
                job.run(again, threads, run -> notes.addAll(List.of(id + " begins", id + " ends")));
                return true;
            });
            return this;
        }

        /** Begins the tick, and works until the test lets it end. It then takes its last step. */
        Member work(ScheduledJob.Task lastStep) {
            watch().job.run(tick, threads, run -> {
                notes.add(id + " begins");
                mayEnd.await();
                lastStep.run(run);
                notes.add(id + " ends");
            });
            await().until(() -> notes.contains(id + " begins"));
            lease.complete(engine.admin().leases().get(0).lease());
            return this;
        }

        Member standBy() {
            watch().job.run(tick, threads, run -> notes.addAll(List.of(id + " begins", id + " ends")));
            await().until(() -> engine.waiters() > 0);
            return this;
        }

        /** Returns the lease of its first run, without the task's learning anything. */
        Lease lease() {
            return lease.join();
        }

        void awaitOutcome(Outcome outcome) {
            await().untilAsserted(() ->
                    assertThat(job.status().outcome()).as("%s", notes).isEqualTo(outcome));
        }

        /** Redis never hears of it again. */
        void die() {
            links.cut();
        }

        void stop() {
            members.remove(this);
            job.close();
            engine.close();
            links.close();
        }
    }
}
