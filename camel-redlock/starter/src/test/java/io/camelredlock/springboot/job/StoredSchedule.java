// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.job;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronExpression;

/** The manual's sample of a job whose cron expression comes from a database. */
class StoredSchedule implements SchedulingConfigurer {

    private final Redlock redlock;
    private final Supplier<String> storedCron;
    private final ScheduledJob.Task work;
    private String cron = "";
    private @Nullable ScheduledJob job;

    StoredSchedule(Redlock redlock, Supplier<String> storedCron, ScheduledJob.Task work) {
        this.redlock = redlock;
        this.storedCron = storedCron;
        this.work = work;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The job logs how a run ends.
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        Executor threads = run -> tasks.getScheduler().schedule(run, Instant.now());
        tasks.addFixedDelayTask(() -> follow(storedCron.get(), threads), Duration.ofSeconds(5));
    }

    private synchronized void follow(String stored, Executor threads) {
        if (!stored.equals(cron)) {
            CronExpression parsed = CronExpression.parse(stored);
            Schedule schedule = Schedule.of(after -> Instant.from(parsed.next(after.atZone(ZoneId.of("UTC")))));
            closeJob();
            job = new ScheduledJob(redlock, "sync", schedule).start(threads, work);
            cron = stored;
        }
    }

    @EventListener(ContextClosedEvent.class)
    synchronized void closeJob() {
        if (job != null) {
            job.close();
        }
    }
}
