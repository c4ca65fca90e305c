// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static io.camelredlock.testkit.BeanDrill.Event.CUT_OFF;
import static io.camelredlock.testkit.BeanDrill.Event.STOP;
import static io.camelredlock.testkit.BeanDrill.Fault.OVERLAP;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.springboot.drill.web.Counting;
import io.camelredlock.testkit.BeanDrill.Report;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("scenario")
@Tag("alone")
final class BeanDrillVirtualThreadsIT {

    private static final String VIRTUAL_THREADS = "spring.threads.virtual.enabled";

    @Test
    void aStopWaitsForATransactedJob() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            Report report = Reporting.drill("appendInTransaction", database)
                    .property(VIRTUAL_THREADS, "true")
                    .events(STOP)
                    .run();

            assertThat(report.toString())
                    .startsWith("OK stop: the check passed;")
                    .contains("and returned");
            assertThat(database.number("SELECT COUNT(*) FROM report WHERE thread LIKE 'VirtualThread%'"))
                    .isPositive();
        }
    }

    @Test
    void aRequestLosesItsLockInACut() throws Exception {
        Set<String> answers = ConcurrentHashMap.newKeySet();
        Report report = Counting.drill()
                .property(VIRTUAL_THREADS, "true")
                .calls((item, port) -> answers.add(Counting.request(port, "/count?name=a")))
                .check(() -> assertThat(answers).containsExactly("virtual thread, JDK proxy"))
                .events(CUT_OFF)
                .tolerate(OVERLAP, CUT_OFF)
                .run();

        assertThat(report.toString())
                .startsWith("TOLERATED cut off: OVERLAP, tolerated;")
                .contains("and threw LeaseLost");
    }
}
