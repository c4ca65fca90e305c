// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.Date;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.camel.component.quartz.QuartzComponent;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.quartz.impl.SchedulerRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A clustered job store gives ticks to followers, so the start warns of it under a leadership. */
@Isolated
@Tag("camel-contract")
final class ClusteredQuartzIT extends TwoMembers {

    private static final String EACH_SECOND = "?cron=*+*+*+*+*+?";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final String database =
            "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;MODE=LEGACY;LOCK_TIMEOUT=60000";

    @BeforeEach
    void createTables() {
        new JdbcTemplate(new DriverManagerDataSource(database))
                .execute("runscript from 'classpath:org/quartz/impl/jdbcjobstore/tables_h2.sql'");
    }

    @Test
    void theStartOfAFollowerNamesTheRoutesAndTheStore() throws Exception {
        b.start().leading("orders");
        a.context.addComponent("local", new QuartzComponent());
        withClusteredStore(a)
                .route(TestRoutes.of(r -> {
                    r.from("master:orders:quartz:one" + EACH_SECOND)
                            .routeId("master")
                            .stop();
                    r.from("quartz:two" + EACH_SECOND)
                            .routeId("policy")
                            .routePolicy(ClusteredRoutePolicy.forNamespace("orders"))
                            .stop();
                    r.from("quartz:everywhere" + EACH_SECOND).stop();
                    r.from("master:orders:local:inMemory" + EACH_SECOND).stop();
                }))
                .start();

        assertThat(warnings())
                .allSatisfy(line -> assertThat(line).contains("JobStoreTX of scheduler 'jobs", "oncePerTick"))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("Route 'master'"),
                        line -> assertThat(line).contains("Route 'policy'"));
    }

    @Test
    @Tag("slow")
    @Tag("scenario")
    void oncePerTickRunsEveryTick() throws Exception {
        List<Long> seconds = new CopyOnWriteArrayList<>();
        for (TestMember member : List.of(a, b)) {
            withClusteredStore(member)
                    .route(TestRoutes.of(r -> r.from("quartz:report?cron=0/2+*+*+*+*+?")
                            .routeId("report")
                            .to("redlock:report?operation=oncePerTick")
                            .process(tick -> seconds.add(tick.getMessage()
                                    .getHeader("scheduledFireTime", Date.class)
                                    .toInstant()
                                    .getEpochSecond()))))
                    .start();
            // Quartz would give the second member of this JVM the scheduler of the first.
            SchedulerRepository.getInstance().remove("jobs");
        }
        await().until(() -> seconds.size() >= 2);
        seconds.clear();

        await().until(() -> seconds.size() >= 8);

        assertThat(seconds.stream().map(second -> second - seconds.get(0)))
                .startsWith(0L, 2L, 4L, 6L, 8L, 10L, 12L, 14L);
        assertThat(warnings()).isEmpty();
    }

    private TestMember withClusteredStore(TestMember member) {
        String name = member.context.getName();
        Properties settings = new Properties();
        settings.put("org.quartz.scheduler.instanceName", "jobs");
        settings.put("org.quartz.scheduler.instanceId", name);
        settings.put("org.quartz.scheduler.idleWaitTime", "1000");
        settings.put("org.quartz.threadPool.threadCount", "2");
        settings.put("org.quartz.jobStore.class", "org.quartz.impl.jdbcjobstore.JobStoreTX");
        settings.put("org.quartz.jobStore.isClustered", "true");
        settings.put("org.quartz.jobStore.dataSource", name);
        settings.put("org.quartz.dataSource." + name + ".driver", "org.h2.Driver");
        settings.put("org.quartz.dataSource." + name + ".URL", database);
        QuartzComponent quartz = new QuartzComponent();
        quartz.setProperties(settings);
        quartz.setPrefixInstanceName(false);
        quartz.setEnableJmx(false);
        member.context.getCamelContextExtension().setName("shop"); // a stored job finds its context by name
        member.context.addComponent("quartz", quartz);
        return member;
    }

    private List<String> warnings() {
        return log.text()
                .lines()
                .filter(line -> line.contains("clustered job store"))
                .toList();
    }
}
