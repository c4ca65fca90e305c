// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import org.apache.camel.builder.RouteBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.Scheduled;

/** Follows src-docs/guides/nightly-job.md#a-member-that-must-not-run-the-job. */
@Tag("slow")
final class StandbyIT {

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Method extends Noting {

        @Scheduled(cron = "${report.cron}")
        @OncePerTick("report")
        void write() {
            note(member() + " " + CurrentTick.get().time());
        }
    }

    static class Route extends RouteBuilder {

        @Autowired
        JobMembers members;

        @Value("${member}")
        String member = "";

        @Override
        public void configure() {
            from("timer:report?period=500&delay=0")
                    .process(exchange -> members.notes.add("fired on " + member))
                    .filter(constant(member.equals("active")))
                    .to("redlock:report?operation=oncePerTick&period=1h")
                    .process(exchange -> members.notes.add(member));
        }
    }

    @Test
    void aMemberWithTheCronOffRunsNoTick() {
        members.start(Method.class, "member=standby", "report.cron=-");
        members.start(Method.class, "member=active", "report.cron=* * * * * *");

        members.awaitNotes("active", 3);

        assertThat(members.notes("standby")).isEmpty();
    }

    @Test
    void aTickThatAFilterHasStoppedIsLeftToTheOthers() {
        members.start(Route.class, "member=standby");
        members.awaitNotes("fired on standby", 2);

        members.start(Route.class, "member=active");

        members.awaitNotes("active", 1);
        assertThat(members.notes("standby")).isEmpty();
    }
}
