// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.SKIPPED;
import static io.camelredlock.springboot.job.JobMembers.SPRINGS_METER;
import static io.camelredlock.springboot.job.JobMembers.count;
import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import io.camelredlock.testkit.RedisNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.util.Assert;

/** How members share the ticks of {@code @Scheduled} methods, and what that costs their schedulers. */
@Tag("slow")
@Tag("lengthy")
final class SharedMethodsIT {

    private static final String SHORT_TTL = "camel.cluster.redlock.ttl=2s";

    @AutoClose
    private final JobMembers members = new JobMembers(3);

    static class FailingAndPausing extends Noting {

        @Scheduled(fixedRate = 200)
        @OncePerTick("failing")
        void failing() {
            note("failing " + CurrentTick.get().time());
            throw new IllegalStateException("as always");
        }

        @Scheduled(fixedDelay = 200)
        @OncePerTick("pausing")
        void pausing() {
            note("@" + System.currentTimeMillis());
            JobMembers.work(450);
            note("@" + System.currentTimeMillis());
        }
    }

    @Test
    void twoMembersHideNoFailureAndKeepThePause() {
        List<MeterRegistry> meters = Stream.of("a", "b")
                .map(id -> members.start(FailingAndPausing.class, "spring.task.scheduling.pool.size=2")
                        .getBean(MeterRegistry.class))
                .toList();

        members.awaitMore("@", 8);
        soon().until(() -> meters.stream().anyMatch(member -> count(member, SKIPPED, "code.function", "failing") > 0));

        assertThat(members.notes("failing")).doesNotHaveDuplicates();
        assertThat(meters.stream()
                        .flatMap(
                                member -> member.find(SPRINGS_METER).tag("code.function", "failing").timers().stream()))
                .extracting(timer -> timer.getId().getTag("outcome"))
                .containsOnly("ERROR");
        List<Long> times = members.notes("@").stream()
                .map(note -> Long.valueOf(note.substring(1)))
                .toList();
        for (int start = 2; start < times.size(); start += 2) {
            assertThat(times.get(start) - times.get(start - 1)).isGreaterThanOrEqualTo(200);
        }
        assertThat(meters)
                .allSatisfy(member -> assertThat(member.get("redlock.ticks")
                                .tags("name", "pausing", "result", "dropped")
                                .meter()
                                .measure())
                        .allMatch(dropped -> dropped.getValue() == 0));
    }

    /** The job has one tick for decades, and the member a then occupies its only thread. */
    static class Busy extends Noting {

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("short")
        void quick() {
            note("ran on " + member());
        }

        @Scheduled(initialDelay = 1)
        void report() throws InterruptedException {
            if (member().equals("a")) {
                note("busy");
                members.mayEnd.await();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aBusyMemberLeavesTheTickToTheFirstFreeThread(String free) throws InterruptedException {
        Redlock other = members.start(List.of()).getBean(Redlock.class);
        try (Lease taken = other.acquire(other.request("short").autoExtend(true).timeout(Duration.ofMinutes(1)))
                .orElseThrow()) {
            members.start(Busy.class, "member=a");
            members.awaitNotes("busy", 1);
        }
        soon().ignoreExceptions()
                .until(() -> other.marks("oncePerTick-begun", Duration.ofDays(8))
                                                .read("short")
                                                .orElse(0)
                                        % 1_000
                                > 0
                        && other.inspectAsync("short")
                                .toCompletableFuture()
                                .join()
                                .isEmpty());

        if (free.equals("a")) {
            members.mayEnd.countDown();
        } else {
            members.start(Busy.class, "member=b");
        }

        members.awaitNotes("ran", 1);
        assertThat(members.notes("ran")).containsExactly("ran on " + free);
    }

    static class BesidePlain extends Noting {

        @Scheduled(fixedRate = 100)
        @OncePerTick("locked")
        void locked() {
            note("locked on " + Thread.currentThread().getName());
        }

        @Scheduled(fixedDelay = 20)
        void plain() {
            note("plain");
        }
    }

    @Test
    void aTakeoverWaitOccupiesNoThread() {
        MeterRegistry meters = members.start(BesidePlain.class, "camel.cluster.redlock.takeover=strict", SHORT_TTL)
                .getBean(MeterRegistry.class);

        soon().until(() -> count(meters, SPRINGS_METER, "code.function", "locked", "outcome", "SUCCESS") > 0);

        assertThat(members.notes("locked")).containsOnly("locked on scheduling-1");
        assertThat(members.notes.stream().takeWhile("plain"::equals)).hasSizeGreaterThan(5);
    }

    /** If each firing waited its second, the backlog of the fixed rate would starve the plain method. */
    @Test
    void aHungRedisHoldsUpNoPlainMethod() {
        members.start(BesidePlain.class, SHORT_TTL, "camel.cluster.redlock.node-timeout=400ms");
        members.awaitNotes("locked", 1);

        members.nodes.forEach(RedisNode::freeze);
        int before = members.notes("locked").size();
        members.awaitMore("plain", 60);
        assertThat(members.notes("locked")).hasSizeLessThanOrEqualTo(before + 1);
        members.nodes.forEach(RedisNode::thaw);

        members.awaitMore("locked", 1);
    }

    /** Its scheduler has a zone of its own, and its start lasts until the job has noticed the missed night. */
    static class Missed extends Noting implements CommandLineRunner {

        @Bean
        static ThreadPoolTaskScheduler reports() {
            ThreadPoolTaskScheduler pool = new ThreadPoolTaskScheduler();
            pool.setClock(Clock.system(ZoneOffset.ofHours(-11)));
            return pool;
        }

        @Bean
        static ThreadPoolTaskScheduler taskScheduler() {
            return new ThreadPoolTaskScheduler();
        }

        @Override
        public void run(String... arguments) {
            soon().during(Duration.ofMillis(300))
                    .until(() -> !members.nodes.get(0).keys("*schedule:missed").isEmpty());
            note("ready");
        }

        @Scheduled(cron = "0 0 0 * * *", scheduler = "reports")
        @OncePerTick(value = "missed", catchUp = "2d")
        void report() {
            note(CurrentTick.get().time() + " on " + Thread.currentThread().getName());
            throw new IllegalStateException("the report is broken");
        }
    }

    @Test
    @Tag("camel-contract")
    void aCatchUpWaitsForTheApplicationAndIsObservedOnItsScheduler() {
        Instant night = ZonedDateTime.now(ZoneOffset.ofHours(-11))
                .truncatedTo(ChronoUnit.DAYS)
                .toInstant();
        members.start(List.of(), SHORT_TTL)
                .getBean(Redlock.class)
                .marks("oncePerTick", Duration.ofDays(8))
                .timeout(Duration.ofMinutes(1))
                .write("missed", night.minus(Duration.ofDays(1)).toEpochMilli());

        ConfigurableApplicationContext member = members.start(Missed.class, SHORT_TTL);

        soon().until(() -> count(member.getBean(MeterRegistry.class), SPRINGS_METER, "outcome", "ERROR") == 1);
        assertThat(members.notes).containsExactly("ready", night + " on reports-1");
        soon().untilAsserted(() -> assertThat(
                        member.getBean(ScheduledTaskHolder.class).getScheduledTasks())
                .singleElement()
                .satisfies(task -> assertThat(
                                task.getTask().getLastExecutionOutcome().throwable())
                        .hasMessage("the report is broken")));
    }

    static class Fenced extends Noting {

        @Autowired
        Redlock engine;

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("fenced")
        void work() {
            CurrentTick.assertLocked();
            CurrentTick tick = CurrentTick.get();
            note("tick " + tick.job() + " " + tick.time());
            note("#" + tick.fencingToken());
            if (members.notes("#").size() == 1) {
                engine.forceRelease(Resource.lock("fenced"));
                soon().until(tick::isLost);
                assertThatThrownBy(CurrentTick::assertLocked).isInstanceOf(LeaseLostException.class);
                note("lost");
            }
        }
    }

    @Test
    void aMethodLearnsItsTickItsTokenAndItsLoss() {
        members.start(Fenced.class, SHORT_TTL);

        members.awaitNotes("#", 2);

        assertThat(members.notes).contains("lost");
        assertThat(members.notes("tick"))
                .hasSize(2)
                .containsOnly(members.notes("tick fenced").get(0));
        assertThat(members.notes("#"))
                .map(token -> Long.valueOf(token.substring(1)))
                .isSorted()
                .doesNotHaveDuplicates();
        assertThatThrownBy(CurrentTick::assertLocked).hasMessageContaining("runs no tick");
    }

    /** The first run outlasts two ticks. Spring's next firing comes more than a second after its end. */
    static class SlowAtFirst extends Noting {
        @Scheduled(cron = "*/2 * * * * *")
        @OncePerTick("slow")
        void write() {
            long tick = CurrentTick.get().time().toEpochMilli();
            if (members.notes.isEmpty()) {
                soon().until(System::currentTimeMillis, now -> now > tick + 4_000 && now % 2_000 < 500);
                note(System.currentTimeMillis() / 2_000 * 2_000);
                Assert.state(!member().equals("failing"), "the slow run fails");
            } else {
                note(tick);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"succeeding", "failing"})
    void aLoneMemberRunsTheLatestTickThatFellDueDuringASlowRun(String member) {
        members.start(SlowAtFirst.class, "member=" + member);

        members.awaitNotes("", 2);

        assertThat(members.notes.get(1)).isEqualTo(members.notes.get(0));
    }
}
