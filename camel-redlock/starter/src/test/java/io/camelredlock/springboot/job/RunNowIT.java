// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.CurrentLock;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** A job enters the lock of its own name, and the manual's two ways to start a job by hand hold that lock. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
final class RunNowIT {

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class AskingJobs extends JobMembers.Noting {

        @Autowired
        Redlock redlock;

        @Scheduled(fixedRate = 200)
        @OncePerTick("annotated")
        @WithLock(value = "annotated", timeout = "0")
        public void annotated() {
            note("annotated "
                    + (CurrentLock.get().fencingToken() == CurrentTick.get().fencingToken()));
        }

        @Scheduled(fixedRate = 200)
        @OncePerTick("use")
        public void use() throws Exception {
            redlock.use(redlock.request("use", "another").timeout(Duration.ofSeconds(5)), (_, _) -> true);
            note("use " + !CurrentTick.get().isLost());
        }

        @Scheduled(fixedRate = 200)
        @OncePerTick("lock")
        public void lock() {
            Lock lock = redlock.lock("lock");
            if (lock.tryLock()) {
                lock.unlock();
                note("lock " + !CurrentTick.get().isLost());
            }
        }
    }

    static class Report extends JobMembers.Noting {

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick("sales")
        public void write() {
            note("tick " + CurrentTick.find().isPresent() + ", locked "
                    + members.nodes.get(0).get("redlock:sales").isPresent());
        }

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick("failing")
        public void fail() throws IOException {
            throw new IOException("the disk is full");
        }
    }

    static class Buttons {

        @Autowired
        Report report;

        @Autowired
        CamelContext camel;

        public void repeatLatestTick(String user) {
            new RedlockAdmin(camel, null, user).runAgain("sales");
        }

        public void runNow() {
            report.write();
        }
    }

    @Test
    void aJobEntersItsOwnLockAndKeepsItAfterwards(CapturedOutput log) {
        members.start(AskingJobs.class);

        List.of("annotated", "use", "lock").forEach(note -> members.awaitNotes(note, 2));

        assertThat(members.notes).allMatch(note -> note.endsWith("true"));
        assertThat(log).doesNotContain("own lock");
    }

    @Test
    void bothButtonsRunTheJobUnderItsLock(CapturedOutput log) {
        Buttons buttons = members.start(List.of(Report.class, Buttons.class)).getBean(Buttons.class);

        buttons.runNow();
        buttons.repeatLatestTick("ann");

        members.awaitNotes("tick", 2);
        assertThat(members.notes).containsExactly("tick false, locked true", "tick true, locked true");
        assertThat(log).doesNotContain("own lock");
    }

    @Test
    void theWarningOfAFailedRunNamesTheJobsOwnException(CapturedOutput log) {
        ConfigurableApplicationContext member = members.start(Report.class);
        soon().until(member.getBean(Redlock.class)::hasQuorum);

        new RedlockAdmin(member.getBean(CamelContext.class), null, "ann").runAgain("failing");

        soon().until(() -> log.getAll().contains("no member will run it again"));
        assertThat(log).contains("run it again: java.io.IOException: the disk is full");
    }
}
