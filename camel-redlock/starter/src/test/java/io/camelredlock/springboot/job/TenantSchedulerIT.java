// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static io.camelredlock.springboot.job.JobMembers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.springboot.job.JobMembers.Noting;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.test.util.AopTestUtils;

/** A scheduler that calls a job for each tenant gets an error, and no ordinary one does. */
@Tag("slow")
@Tag("camel-contract")
final class TenantSchedulerIT {

    private static final List<String> JOBS = List.of("cron", "rate", "delay");

    @AutoClose
    private final JobMembers members = new JobMembers(1);

    /** Wraps each repeating task, and notes what that throws. */
    static class Wrapping extends ThreadPoolTaskScheduler {

        private static final long serialVersionUID = 1;

        private final transient UnaryOperator<Runnable> wrapper;

        Wrapping(JobMembers members, UnaryOperator<Runnable> wrapper) {
            this.wrapper = wrapper;
            setErrorHandler(failure -> members.notes.add("error " + failure.getMessage()));
        }

        @Override
        public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
            return super.schedule(wrapper.apply(task), trigger);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
            return super.scheduleAtFixedRate(wrapper.apply(task), start, period);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
            return super.scheduleAtFixedRate(wrapper.apply(task), period);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
            return super.scheduleWithFixedDelay(wrapper.apply(task), start, delay);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
            return super.scheduleWithFixedDelay(wrapper.apply(task), delay);
        }
    }

    static class ForEachTenant {

        @Bean
        ThreadPoolTaskScheduler taskScheduler(JobMembers members) {
            return new Wrapping(members, task -> () -> List.of("north", "south").forEach(tenant -> task.run()));
        }
    }

    static class Invoices extends Noting {

        @Scheduled(cron = "* * * * * *")
        @OncePerTick("cron")
        void cron() {
            note("cron");
        }

        @Scheduled(fixedRate = 3_600_000)
        @OncePerTick("rate")
        void rate() {
            note("rate");
        }

        @Scheduled(fixedDelay = 3_600_000)
        @OncePerTick("delay")
        void delay() {
            note("delay");
        }
    }

    @Test
    void theSecondCallOfAFiringNamesTheJobAndTheRemedy() {
        members.start(List.of(ForEachTenant.class, Invoices.class));

        soon().untilAsserted(() -> assertThat(JOBS)
                .allSatisfy(job -> assertThat(members.notes("error"))
                        .anySatisfy(error -> assertThat(error).contains("'" + job + "'", "loop over the tenants"))));
        JOBS.forEach(job -> members.awaitNotes(job, 1));
    }

    static class Retrying {

        @Bean
        ThreadPoolTaskScheduler taskScheduler(JobMembers members) {
            RetryTemplate retries = RetryTemplate.builder().noBackoff().build();
            return new Wrapping(
                    members,
                    task -> () -> retries.execute(attempt -> {
                        // A late retry falls into the next tick, and then throws the job's own exception again.
                        if (attempt.getRetryCount() > 0
                                && !(attempt.getLastThrowable() instanceof ArithmeticException)) {
                            members.notes.add("error " + attempt.getLastThrowable());
                        }
                        task.run();
                        return true;
                    }));
        }
    }

    static class ThreadForEachCall {

        @Bean
        SimpleAsyncTaskScheduler taskScheduler(JobMembers members) {
            SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
            scheduler.setErrorHandler(failure -> {
                if (!(failure instanceof ArithmeticException)) {
                    members.notes.add("error " + failure);
                }
            });
            return scheduler;
        }
    }

    static class Ordinary extends Noting {

        /** On one thread, this gives all other jobs a backlog. */
        @Scheduled(fixedDelay = 1_000)
        void block() {
            JobMembers.work(1_300);
            note("blocked");
        }

        @Scheduled(fixedRate = 100)
        @OncePerTick("rate")
        void rate() {
            note("rate");
        }

        @Scheduled(fixedDelay = 50)
        @OncePerTick("delay")
        void delay() {
            note("delay");
        }

        @Scheduled(fixedDelay = 200)
        @Scheduled(fixedDelay = 200)
        @OncePerTick("twoDelays")
        void twoDelays() {
            note("twoDelays");
        }

        @Scheduled(cron = "* * * * * *")
        @Scheduled(cron = "*/2 * * * * *")
        @OncePerTick("cron")
        void twoCrons() {
            note("cron");
        }

        @Scheduled(cron = "* * * * * *")
        @OncePerTick("failing")
        void failing() {
            note("failing");
            throw new ArithmeticException("as always");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Retrying.class, ThreadForEachCall.class})
    void lateAndRepeatedFiringsAreNoError(Class<?> scheduler) {
        Ordinary bean = members.start(List.of(scheduler, Ordinary.class)).getBean(Ordinary.class);

        members.awaitNotes("blocked", 3);
        List.of("cron", "rate", "delay", "twoDelays", "failing").forEach(job -> members.awaitMore(job, 1));
        bean.rate();
        bean.rate();

        assertThat(members.notes("error")).isEmpty();
    }

    /** Its clock is ahead. */
    static class Early {

        @Bean
        ThreadPoolTaskScheduler taskScheduler(JobMembers members) {
            ThreadPoolTaskScheduler scheduler = new Wrapping(members, task -> task);
            scheduler.setClock(Clock.offset(Clock.systemUTC(), Duration.ofMillis(400)));
            return scheduler;
        }
    }

    static class TwoCrons extends Noting {

        @Scheduled(cron = "* * * * * *")
        @Scheduled(cron = "*/5 * * * * *")
        @OncePerTick("crons")
        void write() {
            note("crons");
        }
    }

    @Test
    void cronsMayCoincideOnASchedulerWhoseClockIsAhead() {
        members.start(List.of(Early.class, TwoCrons.class));

        members.awaitNotes("crons", 6);

        assertThat(members.notes("error")).isEmpty();
    }

    static class Hourly extends Noting {

        @Scheduled(fixedRate = 3_600_000)
        @OncePerTick("rate")
        void rate() {
            note("rate");
        }

        @Scheduled(fixedDelay = 3_600_000)
        @OncePerTick("delay")
        void delay() {
            note("delay");
        }
    }

    /** As each task fires, another thread runs it by hand. */
    static class WarmingUp {

        @Bean
        ThreadPoolTaskScheduler taskScheduler(JobMembers members) {
            return new Wrapping(members, task -> () -> {
                CompletableFuture<?> byHand = CompletableFuture.runAsync(task, work -> new Thread(work).start());
                task.run();
                byHand.join();
                members.notes.add("fired");
            });
        }
    }

    @Test
    void anApplicationMayRunSpringsTaskAsItFires() {
        members.start(List.of(WarmingUp.class, Hourly.class));

        // A firing that comes before the jobs have started is repeated.
        soon().until(() ->
                members.notes("fired").size() + members.notes("error").size() >= 2);
        List.of("rate", "delay").forEach(job -> members.awaitNotes(job, 1));

        assertThat(members.notes("error")).isEmpty();
    }

    static class Counting {

        @Bean
        ThreadPoolTaskScheduler taskScheduler(JobMembers members) {
            return new Wrapping(members, task -> () -> {
                task.run();
                members.notes.add("fired");
            });
        }
    }

    @Test
    void aBeanMayBeScheduledAgain() {
        ConfigurableApplicationContext member = members.start(List.of(Counting.class, Hourly.class));
        var scheduling = member.getBean(ScheduledAnnotationBeanPostProcessor.class);
        Hourly bean = member.getBean(Hourly.class);

        for (int firings : List.of(2, 4, 6)) {
            soon().until(() ->
                    members.notes("fired").size() + members.notes("error").size() >= firings);
            // Spring knows the tasks by the proxy's target.
            scheduling.postProcessBeforeDestruction(AopTestUtils.getUltimateTargetObject(bean), "hourly");
            scheduling.postProcessAfterInitialization(bean, "hourly");
        }

        assertThat(members.notes("error")).isEmpty();
    }

    static class Yearly extends Noting {

        @Scheduled(cron = "0 0 4 1 1 *")
        @OncePerTick("yearly")
        void write() {
            note("yearly");
        }
    }

    @Test
    void anApplicationMayRunSpringsTaskByHand() {
        ConfigurableApplicationContext member = members.start(Yearly.class);
        Runnable task = member.getBean(ScheduledTaskHolder.class)
                .getScheduledTasks()
                .iterator()
                .next()
                .getTask()
                .getRunnable();

        task.run();
        task.run();

        members.awaitNotes("yearly", 1);
        assertThat(members.notes).hasSize(1);
    }
}
