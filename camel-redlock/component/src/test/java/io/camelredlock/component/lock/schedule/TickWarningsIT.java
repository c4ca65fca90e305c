// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.schedule;

import static io.camelredlock.component.Internals.engineOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.CapturedLog;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.quartz.QuartzComponent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.quartz.TriggerKey;
import org.quartz.impl.matchers.GroupMatcher;
import org.quartz.spi.OperableTrigger;

/** The start warns of a schedule that will lose a tick. */
@Isolated("captures the log")
@Tag("thorough")
final class TickWarningsIT extends TwoTickingContexts {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    /** In Berlin, half past one is after midnight UTC in winter and before it in summer. */
    @Test
    void aPeriodOfADayIsWarnedOfIfSummerTimePutsTwoNightsIntoIt() throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            first.start(TestRoutes.of(r -> {
                r.from("quartz:noon?cron=0+0+12+*+*+?&trigger.timeZone=Europe/Berlin")
                        .to("redlock:noon?operation=oncePerTick&period=24h");
                r.from("quartz:night?cron=0+30+1+*+*+?&trigger.timeZone=Europe/Berlin")
                        .to("redlock:night?operation=oncePerTick&period=24h");
            }));

            soon().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("will skip its firing"))
                    .singleElement()
                    .asString()
                    .contains("night", "T23:30:00Z", "Remove the option period"));
        }
    }

    @Test
    void aStepThatNoScanFindsIsWarnedOfAtItsFirstFiring() throws Exception {
        String night = "?cron=0+30+1+*+*+?&trigger.timeZone=Europe/Berlin";
        try (CapturedLog log = new CapturedLog()) {
            first.start(TestRoutes.of(r -> {
                r.from("quartz:a" + night).toD("redlock:dynamic?operation=oncePerTick&period=24h");
                r.from("quartz:b" + night).removeHeaders("*").to("seda:queue");
                r.from("seda:queue").to("redlock:queued?operation=oncePerTick&period=24h");
            }));
            org.quartz.Scheduler quartz =
                    first.context.getComponent("quartz", QuartzComponent.class).getScheduler();
            for (TriggerKey key : quartz.getTriggerKeys(GroupMatcher.anyGroup())) {
                OperableTrigger misfired = (OperableTrigger) quartz.getTrigger(key);
                misfired.setStartTime(Date.from(Instant.now().minus(Duration.ofDays(2))));
                quartz.rescheduleJob(key, misfired);
            }

            soon().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("will skip its firing"))
                    .hasSize(2)
                    .anyMatch(line -> line.contains("dynamic"))
                    .anyMatch(line -> line.contains("queued")));
        }
    }

    @Test
    void aConsumerWithoutAScheduleIsWarnedOf() throws Exception {
        for (String id : List.of("interval", "period", "quartz", "timer", "nested")) {
            first.context
                    .getPropertiesComponent()
                    .addInitialProperty("camel.redlock.acknowledged." + id, "shared-job-name");
        }
        try (CapturedLog log = new CapturedLog()) {
            first.start(TestRoutes.of(r -> {
                r.from("timer:e?delay=1h").routeId("interval").to(step);
                r.from("timer:c?delay=1h&repeatCount=1").routeId("period").to(step + "&period=1h");
                r.from("quartz:d?cron=0+0+0+1+1+?").routeId("quartz").to(step);
                r.from("timer:a?delay=1h&repeatCount=1").routeId("timer").to(step);
                r.from("scheduler:b?initialDelay=3600000&repeatCount=1")
                        .routeId("nested")
                        .filter(r.constant(true))
                        .to(step);
            }));

            soon().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("has no schedule"))
                    .hasSize(2)
                    .anyMatch(line -> line.contains("Route timer"))
                    .anyMatch(line -> line.contains("Route nested")));
        }
    }

    @Test
    void aContextThatStopsAtOnceLogsNoStackTrace() throws Exception {
        try (CapturedLog log = new CapturedLog()) {
            RouteBuilder.addRoutes(
                    first.context, r -> r.from("timer:t?delay=1h").to(step));
            first.context.start();
            var timers = engineOf(first.component()).timers();
            first.context.stop();

            soon().until(timers::isTerminated);
            // A timer of an earlier test's context may still write a line.
            String ownThreads = "[Camel (" + first.context.getName() + ")";
            assertThat(log.lines())
                    .filteredOn(line -> line.startsWith(ownThreads) || !line.startsWith("[Camel ("))
                    .noneMatch(line -> line.contains("Exception"));
        }
    }
}
