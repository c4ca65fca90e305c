// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.twin.Observations;
import io.camelredlock.twin.Twins;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.MDC;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.task.SimpleAsyncTaskSchedulerCustomizer;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * An application with every attribute of {@code @Scheduled}, which runs with {@link OncePerTick} at work and without.
 */
final class ScheduledTwins {

    static final String SKIP_ROW =
            "A firing that runs nothing counts in `redlock.firings.skipped`, and not in `tasks.scheduled.execution`.";
    static final String WAITS = "waits=true";

    private static final List<String> METHODS = List.of("cron", "twoCrons", "rate", "rateText", "delay", "delayText");
    private static final long WORK_MILLIS = 15;

    private ScheduledTwins() {}

    /** The beans and properties of a case, and the start of the name of its threads. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares cases
    record Setup(String name, String thread, List<Class<?>> beans, String... properties) {

        @Override
        public String toString() {
            return name;
        }
    }

    /** The first run of each method fails. */
    static class Methods extends JobMembers.Noting {

        @Scheduled(cron = "#{'* * * ' + '* * *'}", zone = "${zone:Asia/Kolkata}", scheduler = "${pool:}")
        @OncePerTick(value = "cron", catchUp = "1h30m")
        public void cron() throws IOException {
            run("cron");
        }

        @Scheduled(cron = "* * * * * *", scheduler = "${pool:}")
        @Scheduled(cron = "*/1 * * * * *", zone = "UTC", scheduler = "${pool:}")
        @OncePerTick("twoCrons")
        public void twoCrons() throws IOException {
            run("twoCrons");
        }

        @Scheduled(fixedRate = 300_000, initialDelay = 100_000, timeUnit = MICROSECONDS, scheduler = "${pool:}")
        @OncePerTick("rate")
        public void rate() throws IOException {
            run("rate");
        }

        @Scheduled(fixedRateString = "PT0.3S", initialDelayString = "#{50 * 2}", scheduler = "${pool:}")
        @OncePerTick(value = "rateText", catchUp = "#{'6h '}")
        public void rateText() throws IOException {
            run("rateText");
        }

        @Scheduled(fixedDelay = 300, scheduler = "${pool:}")
        @OncePerTick("delay")
        public void delay() throws IOException {
            run("delay");
        }

        @Scheduled(fixedDelayString = "0h0m300ms", scheduler = "${pool:}")
        @OncePerTick("delayText")
        public void delayText() throws IOException {
            run("delayText");
        }

        @Scheduled(cron = "-")
        @OncePerTick("off")
        public void off() throws IOException {
            run("off");
        }

        @Scheduled(fixedDelay = 100, scheduler = "${pool:}")
        @OncePerTick("last")
        public void last() throws InterruptedException {
            if (members.notes.remove("stay")) {
                note("staying");
                members.mayEnd.await();
                JobMembers.work(300);
                note("seen the last run end");
            }
        }

        private void run(String method) throws IOException {
            Thread thread = Thread.currentThread();
            note("seen " + method + " on " + thread.getName().replaceAll("\\d", "") + " "
                    + thread.getClass().getSimpleName() + " with " + MDC.get("around"));
            note("locked " + CurrentTick.find().isPresent());
            JobMembers.work(WORK_MILLIS);
            synchronized (this) {
                note("ran " + method + ".");
                if (members.notes("ran " + method + ".").size() == 1) {
                    throw new IOException(method);
                }
            }
        }
    }

    static class Handlers extends JobMembers.Noting {

        @Bean
        ThreadPoolTaskSchedulerCustomizer ofPool() {
            return scheduler -> scheduler.setErrorHandler(failure -> note("seen handled " + failure));
        }

        @Bean
        SimpleAsyncTaskSchedulerCustomizer ofThreadPerTask() {
            return scheduler -> scheduler.setErrorHandler(failure -> note("seen handled " + failure));
        }

        @EventListener(ContextClosedEvent.class)
        void closing() {
            members.mayEnd.countDown();
        }
    }

    /** Without its processors, the annotation is as good as absent. */
    static class WithoutFeature {

        @Bean
        static BeanFactoryPostProcessor removal() {
            return beans -> List.of("redlockJobsEndFirst", "redlockScheduledTasks", "redlockScheduledMethods")
                    .forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
        }
    }

    static Twins<Setup> twins() {
        return new Twins<Setup>()
                .allow(SKIP_ROW, (setup, difference) -> difference.aspect().equals("skips"));
    }

    static Observations compare(Twins<Setup> twins, Setup setup) throws Exception {
        Observations plain = twins.compare(setup, (hasFeature, seen) -> {
            try (JobMembers members = new JobMembers(1)) {
                play(members, setup, hasFeature, seen);
                assertThat(members.notes("locked")).containsOnly("locked " + hasFeature);
            }
        });
        assertThat(plain.aspects()).anyMatch(aspect -> aspect.startsWith("seen cron on " + setup.thread()));
        return plain;
    }

    private static void play(JobMembers members, Setup setup, boolean hasFeature, Observations seen) {
        List<Class<?>> beans = new ArrayList<>(setup.beans());
        beans.addAll(hasFeature ? List.of(Handlers.class) : List.of(Handlers.class, WithoutFeature.class));
        ConfigurableApplicationContext member = members.start(beans, setup.properties());
        member.getBean(Methods.class);
        MeterRegistry meters = member.getBean(MeterRegistry.class);
        JobMembers.soon()
                .untilAsserted(() -> assertThat(METHODS)
                        .allMatch(method -> count(meters, method, "ERROR") > 0
                                && (method.matches("cron|twoCrons") || count(meters, method, "SUCCESS") > 0)));
        JobMembers.soon()
                .until(() -> count(meters, "twoCrons", "SUCCESS") + JobMembers.count(meters, JobMembers.SKIPPED) > 0);
        member.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .map(task -> task.getTask().getClass().getSimpleName() + " " + task)
                .sorted()
                .forEach(task -> seen.add("tasks", task));
        for (String method : METHODS) {
            Timer failed = meters.get(JobMembers.SPRINGS_METER)
                    .tags("code.function", method, "outcome", "ERROR")
                    .timer();
            seen.add("failures of " + method, failed.count() + " " + failed.getId());
            seen.add("measures the work of " + method, failed.totalTime(MILLISECONDS) >= WORK_MILLIS);
            seen.add(
                    "counts only runs of " + method,
                    count(meters, method, "SUCCESS")
                            < members.notes("ran " + method + ".").size());
        }
        seen.add("skips", JobMembers.count(meters, JobMembers.SKIPPED) > 0);
        if (List.of(setup.properties()).contains(WAITS)) {
            members.notes.add("stay");
            members.awaitNotes("staying", 1);
        }
        member.close();
        members.notes("seen").stream().distinct().forEach(note -> seen.add(note, true));
    }

    private static long count(MeterRegistry meters, String method, String outcome) {
        return JobMembers.count(meters, JobMembers.SPRINGS_METER, "code.function", method, "outcome", outcome);
    }
}
