// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import io.camelredlock.core.StaleFencingTokenException;
import io.camelredlock.springboot.CurrentTick;
import io.camelredlock.springboot.OncePerTick;
import io.camelredlock.testkit.BeanDrill;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** An application without a main method, whose jobs each write one row for a tick. A property turns each on. */
@EnableAutoConfiguration
@EnableScheduling
@Import({Database.Client.class, Reporting.Jobs.class})
final class Reporting {

    static final String SCHEMA = "CREATE TABLE report (tick BIGINT, fence BIGINT, thread VARCHAR)";
    static final String ROWS = "SELECT COUNT(*) FROM report";
    static final String DUPLICATES = "SELECT COUNT(*) - COUNT(DISTINCT tick) FROM report";

    /** Drills a job whose next tick is due long before its lock can run out. Each tick must leave one row. */
    static BeanDrill drill(String job, Database database) {
        BeanDrill drill = withoutCheck(job, database);
        return drill.check(() -> database.number(DUPLICATES) == 0
                && database.number(ROWS) == drill.ticks().size());
    }

    static BeanDrill withoutCheck(String job, Database database) {
        return new BeanDrill(Reporting.class, Jobs.class, job)
                .property("spring.main.web-application-type", "none")
                .property("database", database.url())
                .property(job + ".cron", "*/2 * * * * *");
    }

    static class Jobs {

        private final JdbcTemplate sql;
        private final TransactionTemplate service;

        Jobs(JdbcTemplate sql, PlatformTransactionManager transactions) {
            this.sql = sql;
            this.service = new TransactionTemplate(transactions);
        }

        @Scheduled(cron = "${upsert.cron:-}")
        @OncePerTick("upsert")
        public void upsert() {
            long token = CurrentTick.get().fencingToken();
            int rows = sql.update(
                    "MERGE INTO report r USING (VALUES (CAST(? AS BIGINT), CAST(? AS BIGINT), CAST(? AS VARCHAR)))"
                            + " n (tick, fence, thread) ON r.tick = n.tick"
                            + " WHEN MATCHED AND r.fence <= n.fence THEN UPDATE SET fence = n.fence"
                            + " WHEN NOT MATCHED THEN INSERT VALUES (n.tick, n.fence, n.thread)",
                    CurrentTick.get().time().toEpochMilli(),
                    token,
                    Thread.currentThread().toString());
            if (rows == 0) {
                throw new StaleFencingTokenException("report", token);
            }
        }

        @Scheduled(cron = "${append.cron:-}")
        @OncePerTick("append")
        public void append() {
            sql.update(
                    "INSERT INTO report VALUES (?, 0, ?)",
                    CurrentTick.get().time().toEpochMilli(),
                    Thread.currentThread().toString());
        }

        @Scheduled(cron = "${appendAndAsk.cron:-}")
        @OncePerTick("appendAndAsk")
        public void appendAndAsk() {
            service.executeWithoutResult(transaction -> append());
            CurrentTick.assertLocked();
        }

        @Scheduled(cron = "${appendOnce.cron:-}")
        @OncePerTick(value = "appendOnce", repeat = false)
        public void appendOnce() {
            append();
        }

        /** For half of the time, one tick has begun and has no row yet. */
        @Scheduled(cron = "${appendLate.cron:-}")
        @OncePerTick("appendLate")
        public void appendLate() throws InterruptedException {
            Thread.sleep(1000);
            append();
        }

        /**
         * Its bean has two proxies. It passes a crash only if the drill holds it inside the inner one, before the
         * commit.
         */
        @Scheduled(cron = "${appendInTransaction.cron:-}")
        @OncePerTick("appendInTransaction")
        @Transactional
        public void appendInTransaction() {
            append();
        }
    }
}
