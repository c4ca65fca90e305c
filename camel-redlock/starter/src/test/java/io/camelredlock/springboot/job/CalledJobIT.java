// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LockTakenException;
import io.camelredlock.core.Redlock;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;

/** The application's own code calls the method of a job whose lock is busy, as during a tick on another member. */
@Tag("slow")
final class CalledJobIT {

    private static final String SHORT_WAIT = "camel.cluster.redlock.timeout=200ms";

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    static class Rates extends Noting {

        @Scheduled(cron = "${rates.cron:0 0 4 1 1 *}")
        @OncePerTick("rates")
        public void refresh() {
            note("refreshed");
        }
    }

    static class AtStartAndStop implements ApplicationRunner, DisposableBean {

        @Autowired
        Rates rates;

        @Override
        public void run(ApplicationArguments arguments) {
            rates.refresh();
        }

        @EventListener({ApplicationReadyEvent.class, ContextClosedEvent.class})
        void atEvent() {
            rates.refresh();
        }

        @Override
        public void destroy() {
            rates.refresh();
        }
    }

    /** Its only tick runs during the start, which waits for its end. */
    static class Nightly extends Noting implements ApplicationRunner {

        @Autowired
        Rates rates;

        @Scheduled(fixedRate = 10_000, timeUnit = TimeUnit.DAYS)
        @OncePerTick("nightly")
        public void work() {
            try {
                rates.refresh();
            } catch (LockTakenException busy) {
                note("refused");
            }
        }

        @Override
        public void run(ApplicationArguments arguments) {
            members.awaitNotes("ref", 1);
        }
    }

    @Test
    void theCallWaitsForTheLock() throws InterruptedException {
        ConfigurableApplicationContext member = members.start(Rates.class);
        Redlock engine = member.getBean(Redlock.class);
        Lease run = occupy(engine);

        CompletableFuture<?> button =
                CompletableFuture.runAsync(member.getBean(Rates.class)::refresh, Thread::startVirtualThread);

        soon().until(() -> engine.waiters() > 0 || button.isDone());
        assertThat(members.notes).isEmpty();
        run.release();
        soon().until(button::isDone);
        assertThat(members.notes).containsExactly("refreshed");
        assertThat(members.nodes.get(0).get("redlock:rates")).isEmpty();
    }

    @Test
    @Tag("lengthy")
    void aMemberThatRunsNoTicksTakesTheLockToo() throws InterruptedException {
        ConfigurableApplicationContext member = members.start(Rates.class, "rates.cron=-", SHORT_WAIT);
        occupy(member.getBean(Redlock.class));

        assertThatThrownBy(member.getBean(Rates.class)::refresh).isInstanceOf(LockTakenException.class);

        assertThat(members.notes).isEmpty();
    }

    @Test
    @Tag("lengthy")
    void withoutAnEngineTheMethodOfAJobThatIsOffJustRuns() {
        members.start(Rates.class, "rates.cron=-", "camel.cluster.redlock.enabled=false")
                .getBean(Rates.class)
                .refresh();

        assertThat(members.notes).containsExactly("refreshed");
    }

    @Test
    void callsAtTheStartAndTheStopRunWithoutTheLock() throws InterruptedException {
        occupy(members.start(List.of()).getBean(Redlock.class));

        members.start(List.of(Rates.class, AtStartAndStop.class), SHORT_WAIT).close();

        assertThat(members.notes).hasSize(4);
    }

    @Test
    @Tag("lengthy")
    void aCallAtTheStartNeedsNoRedis() {
        members.nodes.get(0).kill();

        members.start(List.of(Rates.class, AtStartAndStop.class), SHORT_WAIT);

        assertThat(members.notes).hasSize(2);
    }

    @Test
    @Tag("lengthy")
    void aTickTakesTheLockOfTheJobThatItCallsEvenDuringTheStart() throws InterruptedException {
        occupy(members.start(List.of()).getBean(Redlock.class));

        members.start(List.of(Rates.class, Nightly.class), SHORT_WAIT);

        assertThat(members.notes).containsExactly("refused");
    }

    private static Lease occupy(Redlock engine) throws InterruptedException {
        soon().until(engine::hasQuorum);
        return engine.acquire(engine.request("rates").autoExtend(true)).orElseThrow();
    }
}
