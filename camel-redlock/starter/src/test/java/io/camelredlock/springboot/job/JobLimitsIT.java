// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** The attributes {@code maxHold} and {@code repeat}. Each job has one tick, whose run hangs on the first member. */
@Tag("slow")
final class JobLimitsIT {

    private static final String SHORT_TTL = "camel.cluster.redlock.ttl=2s";

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    abstract static class Hanging extends Noting {

        void work() throws InterruptedException {
            note(member() + " " + CurrentTick.get().time());
            if (member().equals("first")) {
                members.mayEnd.await();
            }
        }
    }

    static class Limited extends Hanging {

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick(value = "report", maxHold = "${limit}")
        void write() throws InterruptedException {
            work();
        }
    }

    static class Unrepeated extends Hanging {

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick(value = "report", maxHold = "3s", repeat = false)
        void write() throws InterruptedException {
            work();
        }
    }

    @Test
    void anotherMemberRepeatsARunThatOutlastsMaxHold() {
        startFirst(Limited.class);

        members.start(Limited.class, "member=second", "limit=3s", SHORT_TTL);

        members.awaitNotes("second", 1);
        assertThat(members.notes.get(1)).isEqualTo(members.notes.get(0).replace("first", "second"));
    }

    @Test
    void withoutRepeatsItsTickFailsUntilAnOperatorRunsItAgain() {
        startFirst(Unrepeated.class);
        ConfigurableApplicationContext second = members.start(Unrepeated.class, "member=second", SHORT_TTL);
        RedlockAdmin admin = new RedlockAdmin(second.getBean(CamelContext.class), null, "ann");

        soon().until(() -> admin.overview().toString().contains("outcome=failed")
                && members.nodes.get(0).get("redlock:report").isEmpty()
                && second.getBean(Redlock.class).waiters() == 0);
        assertThat(members.notes("second")).isEmpty();

        admin.runAgain("report");
        members.awaitNotes("second", 1);
    }

    @ParameterizedTest
    @CsvSource({"30, has no unit", "1M, minutes or months", "0, at least 1 ms"})
    void aDoubtfulMaxHoldIsRefused(String limit, String advice) {
        assertThatThrownBy(() -> members.start(Limited.class, "limit=" + limit))
                .hasStackTraceContaining("The attribute maxHold")
                .hasStackTraceContaining(advice);
    }

    private void startFirst(Class<?> job) {
        members.start(List.of(job), "member=first", "limit=3s", SHORT_TTL);
        members.awaitNotes("first", 1);
    }
}
