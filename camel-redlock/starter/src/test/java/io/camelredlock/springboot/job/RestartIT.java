// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockClosedException;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.LifecycleProcessor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.test.util.ReflectionTestUtils;

/** Spring stops its beans and starts them again, in one application. */
@Tag("slow")
@Tag("camel-contract")
final class RestartIT {

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Jobs extends Noting {
        @Scheduled(fixedRate = 200)
        @OncePerTick("export")
        void export() {
            CurrentTick.assertLocked();
            note("job");
        }

        @Scheduled(fixedRate = 200)
        void refresh() {
            note("plain");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void schedulersAndJobsWorkAfterEachKindOfRestart(boolean hasService) {
        ConfigurableApplicationContext member = hasService
                ? members.start(Jobs.class)
                : members.start(
                        Jobs.class,
                        "camel.cluster.redlock.enabled=false",
                        "camel.component.redlock.nodes=" + members.nodes.addresses(),
                        "camel.component.redlock.key-prefix=redlock:");
        Redlock injected = member.getBean(Redlock.class);
        CamelContext camel = member.getBean(CamelContext.class);
        assertThatAllWorks(member);

        // Spring makes these two calls around a checkpoint.
        ReflectionTestUtils.invokeMethod(member.getBean(LifecycleProcessor.class), "stopForRestart");
        ReflectionTestUtils.invokeMethod(member.getBean(LifecycleProcessor.class), "restartAfterStop");
        assertThatAllWorks(member);

        member.stop();
        member.start();
        assertThatAllWorks(member);

        camel.stop();
        camel.start();
        assertThatAllWorks(member);

        assertThatThrownBy(() -> injected.use(injected.request("order"), (lease, signal) -> 1))
                .isInstanceOf(RedlockClosedException.class)
                .hasMessageContainingAll("@WithLock", "redlock()", "RedlockClusterService");
    }

    private void assertThatAllWorks(ConfigurableApplicationContext member) {
        members.awaitMore("plain", 2);
        members.awaitMore("job", 2);
        assertThat(new RedlockAdmin(member.getBean(CamelContext.class), null, "test")
                        .overview()
                        .toString())
                .contains("export");
    }

    static class Daily extends Noting {
        @Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
        @OncePerTick("daily")
        void write() {
            CurrentTick.assertLocked();
            note("daily");
        }
    }

    @Test
    void aFiringBeforeTheJobsHaveStartedAgainRunsLate() {
        ConfigurableApplicationContext member = members.start(Daily.class);
        member.stop();
        member.getBean(ScheduledTaskHolder.class)
                .getScheduledTasks()
                .forEach(task -> task.getTask().getRunnable().run());
        assertThat(members.notes).isEmpty();

        member.start();

        members.awaitNotes("daily", 1);
    }
}
