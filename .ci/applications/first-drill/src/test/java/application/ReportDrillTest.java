// SPDX-License-Identifier: Apache-2.0
package application;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.testkit.BeanDrill;
import io.camelredlock.testkit.BeanDrill.Event;
import io.camelredlock.testkit.BeanDrill.Fault;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class ReportDrillTest {

    @Test
    void storesOneReportPerTick() throws Exception {
        var sql = new JdbcTemplate(new DriverManagerDataSource("jdbc:h2:mem:sales;DB_CLOSE_DELAY=-1"));
        sql.execute("RUNSCRIPT FROM 'classpath:schema.sql'");
        Server database = Server.createTcpServer("-tcpPort", "0").start();
        var drill = new BeanDrill(Application.class, Report.class, "write");
        try {
            drill.property("sales.cron", "*/2 * * * * *")
                    .property("spring.datasource.url", "jdbc:h2:tcp://localhost:" + database.getPort() + "/mem:sales")
                    .check(() ->
                            assertThat(sql.queryForList("SELECT * FROM report")).hasSameSizeAs(drill.ticks()))
                    .tolerate(Fault.REPEATED, Event.CRASH, Event.CUT_OFF)
                    .tolerate(Fault.OVERLAP, Event.CUT_OFF)
                    .run();
        } finally {
            database.stop();
        }
    }
}
