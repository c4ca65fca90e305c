// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.testkit.RedisNode;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A method outlasts a takeover wait, or the stop of its application. The engine keeps its defaults.
 */
@Tag("slow")
@Tag("lengthy")
final class LongJobIT {

    private static final Duration WORK = Duration.ofMinutes(1);

    /** Its only tick is due at the start. On the first member it works until the test lets it end. */
    static class Report extends JobMembers.Noting {

        @Scheduled(fixedRate = 3_650L * 24 * 3_600_000)
        @OncePerTick("report")
        public void write() {
            note(member() + " begins");
            while (member().equals("first") && members.mayEnd.getCount() > 0) {
                JobMembers.work(20);
                Thread.interrupted(); // A stop interrupts the scheduler's threads, and this job does not listen.
            }
            note(member() + (CurrentTick.get().isLost() ? " ends without its lock" : " ends"));
        }
    }

    @Test
    void theRunOutlastsARestartOfTheOnlyRedisAndIsNotRepeated() {
        try (JobMembers members = new JobMembers(1)) {
            startBoth(members);

            members.nodes.get(0).kill();
            members.nodes.get(0).restartEmpty();

            soon().during(WORK.dividedBy(2)).atMost(WORK).until(() -> members.notes.size() == 1);
            members.mayEnd.countDown();
            soon().until(() -> members.nodes.get(0).get("redlock:report").isEmpty());
            soon().during(Duration.ofSeconds(15)).until(() -> members.notes.size() == 2);
            assertThat(members.notes).containsExactly("first begins", "first ends");
        }
    }

    @Test
    void theRepeatAfterARestartOfAllMastersBeginsOnlyWhenTheRunHasEnded() {
        try (JobMembers members = new JobMembers(3)) {
            startBoth(members);

            members.nodes.forEach(RedisNode::kill);
            members.nodes.forEach(RedisNode::restartEmpty);

            soon().during(WORK).atMost(WORK.multipliedBy(2)).until(() -> members.notes.size() == 1);
            members.mayEnd.countDown();
            members.awaitNotes("second", 2);
            assertThat(members.notes)
                    .containsExactly("first begins", "first ends without its lock", "second begins", "second ends");
        }
    }

    @Test
    void aStopThatTheJobOutlastsLeavesItsLockToExpire() {
        try (JobMembers members = new JobMembers(1)) {
            ConfigurableApplicationContext first = startBoth(
                    members, "spring.lifecycle.timeout-per-shutdown-phase=1s", "spring.threads.virtual.enabled=true");
            RedisNode redis = members.nodes.get(0);
            String token = redis.get("redlock:report").orElseThrow();

            first.close();

            assertThat(redis.get("redlock:report")).contains(token);
            assertThat(members.notes).containsExactly("first begins");
            members.awaitNotes("second", 2);
        }
    }

    private static ConfigurableApplicationContext startBoth(JobMembers members, String... properties) {
        ConfigurableApplicationContext first = members.start(
                Report.class,
                Stream.concat(Stream.of("member=first"), Stream.of(properties)).toArray(String[]::new));
        members.awaitNotes("first begins", 1);
        Redlock second = members.start(Report.class, "member=second").getBean(Redlock.class);
        soon().until(() -> second.waiters() > 0);
        return first;
    }
}
