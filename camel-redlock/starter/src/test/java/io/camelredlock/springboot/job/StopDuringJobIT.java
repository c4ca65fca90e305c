// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

/** A stop waits for a job on a virtual thread, although Spring's scheduler does not. */
@Tag("slow")
@Tag("matrix")
final class StopDuringJobIT {

    private static final String VIRTUAL_THREADS = "spring.threads.virtual.enabled=true";

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Invoices extends JobMembers.Noting {

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("invoices")
        public void send() throws InterruptedException {
            note("begins, virtual " + Thread.currentThread().isVirtual());
            members.mayEnd.await();
            note("ends, lost " + CurrentTick.get().isLost());
        }
    }

    static class OwnEngine {

        @Bean
        Redlock engine(JobMembers members) {
            return JedisRedlock.connect(
                    JedisOptions.builder()
                            .nodes(members.nodes.addresses())
                            .keyPrefix("redlock:")
                            .build(),
                    RedlockOptions.defaults());
        }
    }

    @Test
    void theEngineOfCamelOutlastsTheJob() {
        stopDuringJob(members.start(Invoices.class, VIRTUAL_THREADS));
    }

    @Test
    @Tag("lengthy")
    void anEngineOfTheApplicationOutlastsTheJob() {
        stopDuringJob(members.start(
                List.of(Invoices.class, OwnEngine.class), VIRTUAL_THREADS, "camel.cluster.redlock.enabled=false"));
    }

    private void stopDuringJob(ConfigurableApplicationContext member) {
        members.awaitNotes("begins", 1);

        CompletableFuture<?> stop = CompletableFuture.runAsync(member::close, Thread::startVirtualThread);

        soon().until(member::isClosed);
        soon().during(Duration.ofSeconds(3))
                .failFast("the stop has not waited", stop::isDone)
                .until(() -> true);
        members.mayEnd.countDown();
        soon().until(stop::isDone);
        assertThat(members.notes).containsExactly("begins, virtual true", "ends, lost false");
        assertThat(members.nodes.get(0).get("redlock:invoices")).isEmpty();
    }
}
