// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.testkit.RedisNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs the deployments of src-docs/start/shedlock.md beside the real ShedLock. The method fires every second. ShedLock
 * knows no ticks, so for it a night lasts as long as its key, and each further firing stands for a member that is late.
 */
@Tag("slow")
@Tag("lengthy")
final class ShedLockSwitchIT {

    private static final String EVERY_SECOND = "report.cron=* * * * * *";

    private final JobMembers members = new JobMembers(1);

    @EnableSchedulerLock(defaultLockAtMostFor = "2h")
    static class ShedLock {

        @Bean
        LettuceConnectionFactory connections(JobMembers members) {
            RedisNode redis = members.nodes.get(0);
            return new LettuceConnectionFactory(redis.host(), redis.port());
        }

        @Bean
        StringRedisTemplate redisTemplate(LettuceConnectionFactory connections) {
            return new StringRedisTemplate(connections);
        }

        @Bean
        LockProvider locks(StringRedisTemplate redis) {
            return new RedisLockProvider.Builder(redis).build();
        }
    }

    static class OnlyShedLock extends JobMembers.Noting {

        @Scheduled(cron = "${report.cron}")
        @SchedulerLock(name = "report", lockAtLeastFor = "10m")
        public void write() {
            LockAssert.assertLocked();
            note("old");
        }
    }

    static class Both extends JobMembers.Noting {

        @Scheduled(cron = "${report.cron}")
        @SchedulerLock(name = "report", lockAtLeastFor = "10m")
        @OncePerTick("report")
        public void write() {
            note("both " + CurrentTick.get().time());
        }
    }

    static class OnlyOncePerTick extends JobMembers.Noting {

        @Scheduled(cron = "${report.cron}")
        @OncePerTick("report")
        public void write() {
            note("new " + CurrentTick.get().time());
        }
    }

    @AfterEach
    void stop() {
        members.close();
    }

    @Test
    void theDeploymentsOfTheManualRunNothingTwice() {
        ConfigurableApplicationContext old = startOld();
        ConfigurableApplicationContext both = members.start(List.of(ShedLock.class, Both.class), EVERY_SECOND);
        assertRuns(1, old, both);
        endShedLocksNight();
        assertRuns(2, old, both);
        old.close();
        endShedLocksNight();
        assertRuns(3, both);

        members.start(OnlyOncePerTick.class, EVERY_SECOND);
        int before = members.notes.size();
        soon().until(() -> {
            endShedLocksNight();
            return members.notes.size() >= before + 4;
        });
        both.close();
        members.awaitMore("new", 1);

        assertThat(List.copyOf(members.notes))
                .filteredOn(note -> !note.equals("old"))
                .map(note -> note.substring(note.indexOf(' ')))
                .doesNotHaveDuplicates();
    }

    @Test
    void aSwitchInOneDeploymentRunsTheNightTwice() {
        startOld();

        members.start(OnlyOncePerTick.class, EVERY_SECOND);

        members.awaitNotes("new", 1);
        assertThat(members.notes("old")).hasSize(1);
    }

    private ConfigurableApplicationContext startOld() {
        ConfigurableApplicationContext old = members.start(
                List.of(ShedLock.class, OnlyShedLock.class), EVERY_SECOND, "camel.cluster.redlock.enabled=false");
        members.awaitNotes("old", 1);
        return old;
    }

    private void endShedLocksNight() {
        members.nodes.get(0).command("DEL", "job-lock:default:report");
    }

    /** Spring counts a call that ShedLock refuses, so each member has asked ShedLock again before this checks. */
    private void assertRuns(int runs, ConfigurableApplicationContext... running) {
        members.awaitNotes("", runs);
        for (ConfigurableApplicationContext member : running) {
            MeterRegistry meters = member.getBean(MeterRegistry.class);
            long calls = JobMembers.count(meters, JobMembers.SPRINGS_METER);
            soon().until(() -> JobMembers.count(meters, JobMembers.SPRINGS_METER) > calls);
        }
        assertThat(members.notes).hasSize(runs);
    }
}
