// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.WithLock;
import io.camelredlock.springboot.job.JobMembers.Noting;
import io.camelredlock.testkit.RedisNode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.camel.CamelContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

/** A method meets a restart of Redis with its data, and then returns. Its job has one tick. */
@Tag("slow")
final class FinishedJobIT {

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Customers {

        @WithLock(value = "customer", timeout = "100ms")
        public void bill() {}
    }

    static class Interest extends Noting {

        @Autowired
        Customers customers;

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("interest")
        void pay() throws InterruptedException {
            CurrentTick.assertLocked();
            note("begins");
            members.mayEnd.await();
            note("wakes");
            CurrentTick tick = CurrentTick.get();
            switch (environment.getRequiredProperty("habit")) {
                case "asks" -> note("lost " + tick.isLost());
                case "asserts" -> CurrentTick.assertLocked();
                case "swallows" -> billAndSwallow();
                default -> note("paid " + tick.job() + " " + tick.time() + " " + tick.fencingToken());
            }
            note("ends");
        }

        private void billAndSwallow() {
            try {
                customers.bill();
            } catch (RedlockException skipped) {
                note("skipped");
            }
        }
    }

    /** Only the longer ttl leaves the time for a proof after the restart. */
    @ParameterizedTest
    @CsvSource({"knowsNothing, 2s, 1", "asserts, 10s, 1", "asks, 2s, 2", "swallows, 2s, 2"})
    void itRunsAgainOnlyIfItMayHaveStoppedEarly(String habit, String ttl, int runs) {
        ConfigurableApplicationContext member = members.start(
                List.of(Interest.class, Customers.class), "habit=" + habit, "camel.cluster.redlock.ttl=" + ttl);
        members.awaitNotes("begins", 1);
        Lease lease = member.getBean(Redlock.class).admin().leases().get(0).lease();
        RedisNode redis = members.nodes.get(0);

        redis.command("SAVE");
        redis.kill();
        soon().until(LeaseWatch.of(lease)::isInDoubt);
        members.mayEnd.countDown();
        members.awaitNotes(habit.equals("asserts") ? "wakes" : "ends", 1);
        redis.restart();

        RedlockAdmin admin = new RedlockAdmin(member.getBean(CamelContext.class), null, "ann");
        soon().until(() -> admin.overview().toString().contains("outcome=succeeded"));
        assertThat(members.notes("begins")).hasSize(runs);
        assertThat(members.notes("ends")).hasSize(runs);
    }
}
