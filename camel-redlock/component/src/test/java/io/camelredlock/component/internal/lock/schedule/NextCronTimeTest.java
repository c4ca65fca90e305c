// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.WithoutRedis;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.camel.Route;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.support.DefaultConsumer;
import org.junit.jupiter.api.Test;
import org.quartz.TriggerKey;
import org.quartz.simpl.RAMJobStore;
import org.quartz.spi.OperableTrigger;

final class NextCronTimeTest extends WithoutRedis {

    private static final AtomicInteger READS = new AtomicInteger();

    public static final class CountingStore extends RAMJobStore {

        @Override
        public OperableTrigger retrieveTrigger(TriggerKey key) {
            READS.incrementAndGet();
            return super.retrieveTrigger(key);
        }
    }

    /** A drain asks for this time, and would wait for a store in a slow database. */
    @Test
    void asksNoJobStore() throws Exception {
        context.getComponent("quartz", QuartzComponent.class)
                .setProperties(Map.of(
                        "org.quartz.jobStore.class",
                        CountingStore.class.getName(),
                        "org.quartz.threadPool.threadCount",
                        "1"));
        Route route = outlineOf(r -> r.from("quartz:report?cron=0+0+4+1+1+?+2099&trigger.timeZone=UTC")
                        .stop())
                .route();
        assertThat(READS.getAndSet(0)).as("the reads of Camel's start").isPositive();

        assertThat(TickSource.nextCronTime(route, (DefaultConsumer) route.getConsumer(), Instant.now()))
                .contains(Instant.parse("2099-01-01T04:00:00Z"));
        assertThat(READS).hasValue(0);
    }
}
