// SPDX-License-Identifier: Apache-2.0
package application;

import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import java.time.Instant;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Stores one sales report per night, even if its tick is repeated. */
@Component
@EnableScheduling
public class Report {

    private final JdbcTemplate sql;

    public Report(JdbcTemplate sql) {
        this.sql = sql;
    }

    @Scheduled(cron = "${sales.cron:0 0 4 * * *}", zone = "Europe/Berlin")
    @OncePerTick("sales")
    @Transactional
    public void write() {
        Instant tick = CurrentTick.get().time();
        try {
            sql.update("INSERT INTO sales_tick VALUES (?)", tick.toEpochMilli());
        } catch (DuplicateKeyException alreadyDone) {
            return;
        }
        System.out.println("Writing the sales report of " + tick);
        sql.update("INSERT INTO report VALUES (?)", "Sales until " + tick);
    }
}
