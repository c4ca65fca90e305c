// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockException;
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

/** A method loses its lock while Redis restarts with its data, and then returns. Its job has one tick. */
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
            CurrentTick tick = CurrentTick.get();
            switch (environment.getRequiredProperty("habit")) {
                case "asks" -> note("lost " + tick.isLost());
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

    @ParameterizedTest
    @CsvSource({"knowsNothing, 1", "asks, 2", "swallows, 2"})
    void itRunsAgainOnlyIfItMayHaveStoppedEarly(String habit, int runs) {
        ConfigurableApplicationContext member = members.start(
                List.of(Interest.class, Customers.class), "habit=" + habit, "camel.cluster.redlock.ttl=2s");
        members.awaitNotes("begins", 1);
        Lease lease = member.getBean(Redlock.class).admin().leases().get(0).lease();
        RedisNode redis = members.nodes.get(0);

        redis.command("SAVE");
        redis.kill();
        soon().until(() -> !lease.isValid());
        members.mayEnd.countDown();
        members.awaitNotes("ends", 1);
        redis.restart();

        RedlockAdmin admin = new RedlockAdmin(member.getBean(CamelContext.class), null, "ann");
        soon().until(() -> admin.overview().toString().contains("outcome=succeeded"));
        assertThat(members.notes("begins")).hasSize(runs);
    }
}
