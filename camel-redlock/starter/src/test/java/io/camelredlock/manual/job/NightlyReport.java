// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.job;

import io.camelredlock.springboot.OncePerTick;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Writes the report on one member per night. */
@Component
@EnableScheduling
public class NightlyReport {

    @Scheduled(cron = "0 0 4 * * *", zone = "Europe/Berlin")
    @OncePerTick(value = "report", catchUp = "6h")
    public void write() {
        LoggerFactory.getLogger(NightlyReport.class).info("Writing the report");
    }
}
