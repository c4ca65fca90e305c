// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Writes the sales report on one member per night. */
@Component
@EnableScheduling
public class Report {

    @Scheduled(cron = "${sales.cron:0 0 4 * * *}", zone = "Europe/Berlin")
    @OncePerTick("sales")
    public void write() {
        System.out.println("Writing the sales report of " + CurrentTick.get().time());
    }
}
