// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.recipes.JobRun;
import io.camelredlock.core.recipes.ScheduledJob;
import io.camelredlock.springboot.OncePerTick;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Follows the advice for a schedule that the application registers in code. */
@Tag("slow")
@Tag("lengthy")
final class StoredScheduleIT {

    private static final List<Class<?>> BEANS = List.of(StoredSchedule.class, Sync.class);

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Sync extends JobMembers.Noting implements Supplier<String>, ScheduledJob.Task {

        @Override
        public String get() {
            return members.notes.contains("changed") ? "1/2 * * * * *" : "0/2 * * * * *";
        }

        @Override
        public void run(JobRun run) throws InterruptedException {
            long second = run.tick().getEpochSecond();
            note((second % 2 == 0 ? "even " : "odd ") + second);
            members.mayEnd.await();
            if (!run.lease().isValid()) {
                note("lost");
            }
        }
    }

    static class WithoutScheduled {

        @OncePerTick("sync")
        public void run() {}
    }

    @Test
    void theRefusalNamesScheduledJob() {
        assertThatThrownBy(() -> members.start(WithoutScheduled.class)).hasMessageContaining("use ScheduledJob");
    }

    @Test
    void twoMembersRunEachTickOnceThroughAChange() {
        members.mayEnd.countDown();
        ConfigurableApplicationContext first = members.start(BEANS);
        members.start(BEANS);
        members.awaitMore("even", 2);

        members.notes.add("changed");
        soon().until(() -> List.copyOf(members.notes).toString().matches(".*(, odd \\d+){3}]"));
        first.close();
        members.awaitMore("odd", 1);

        assertThat(List.copyOf(members.notes)).doesNotHaveDuplicates().doesNotContain("lost");
    }

    @Test
    void aRunKeepsItsLockThroughAStop() {
        ConfigurableApplicationContext member = members.start(BEANS);
        members.awaitNotes("even", 1);

        CompletableFuture<?> stop = CompletableFuture.runAsync(member::close);
        soon().during(Duration.ofSeconds(1)).until(() -> !stop.isDone());
        members.mayEnd.countDown();
        stop.join();

        assertThat(members.notes).doesNotContain("lost");
    }
}
