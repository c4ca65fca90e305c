// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.testkit.RedisNodes;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/** A job that is also a listener gets a warning, and the manual's way to run a job at the start needs no listener. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
final class JobAtStartIT {

    private static final String WARNING = "has both @OncePerTick and @EventListener";

    static class Listening extends JobMembers.Noting {

        @EventListener(ApplicationReadyEvent.class)
        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick(value = "both", perBean = true)
        public void both() {
            note("both");
        }

        @EventListener(ApplicationReadyEvent.class)
        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick(value = "locked", perBean = true)
        @WithLock("another")
        public void locked() {
            note("locked");
        }

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick(value = "apart", perBean = true)
        public void apart() {
            note("apart");
        }

        @EventListener(String.class)
        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick(value = "later", perBean = true)
        public void later() {}

        @EventListener(ApplicationReadyEvent.class)
        public void onEveryMember() {
            apart();
        }
    }

    static class SecondBean extends Listening {}

    static class Catalog extends JobMembers.Noting {

        @Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
        @OncePerTick("catalog")
        public void reload() throws InterruptedException {
            importCatalog();
        }

        private void importCatalog() throws InterruptedException {
            note("tick " + CurrentTick.get().time());
            members.mayEnd.await();
        }
    }

    @Test
    void theStartWarnsOnceOfAJobThatIsAListener(CapturedOutput log) {
        try (JobMembers members = new JobMembers(1)) {
            members.start(List.of(Listening.class, SecondBean.class));

            assertThat(log.getAll().lines().filter(line -> line.contains(WARNING)))
                    .singleElement()
                    .asString()
                    .contains("Listening.both()", "a listener method of its own");
            assertThat(members.notes).contains("both", "locked", "apart");
        }
    }

    @Test
    @Tag("lengthy")
    void anHourlyJobRunsAtTheStartOnANewRedisAndASecondMemberStartsBesideIt(CapturedOutput log) {
        try (JobMembers members =
                new JobMembers(RedisNodes.builder().nodes(1).unknown().start())) {
            members.start(Catalog.class);
            members.awaitNotes("tick", 1);

            MeterRegistry ofSecond = members.start(Catalog.class).getBean(MeterRegistry.class);
            assertThat(members.notes).hasSize(1);
            members.mayEnd.countDown();

            // The second member skips its firing, unless a new hour has begun.
            JobMembers.soon()
                    .until(() -> JobMembers.count(ofSecond, JobMembers.SKIPPED) > 0 || members.notes.size() > 1);
            assertThat(members.notes).doesNotHaveDuplicates();
            assertThat(log).doesNotContain(WARNING);
        }
    }
}
