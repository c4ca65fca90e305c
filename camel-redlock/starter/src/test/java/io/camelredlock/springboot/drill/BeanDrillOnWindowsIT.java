// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static io.camelredlock.testkit.BeanDrill.Event.CRASH;
import static io.camelredlock.testkit.BeanDrill.Event.STOP;
import static io.camelredlock.testkit.BeanDrill.Fault.REPEATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.testkit.BeanDrill.Report;
import io.camelredlock.testkit.NotPossibleHereException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("slow")
@Tag("scenario")
@EnabledOnOs(OS.WINDOWS)
final class BeanDrillOnWindowsIT {

    @Test
    void playsWhatWindowsCanAndNamesTheRest() throws Exception {
        try (Database database = new Database(Reporting.SCHEMA)) {
            Report report = Reporting.drill("appendInTransaction", database)
                    .events(STOP, CRASH)
                    .tolerate(REPEATED, CRASH)
                    .run();

            assertThat(report.toString())
                    .startsWith("SKIPPED stop: Windows has no signal for an orderly stop\n"
                            + "TOLERATED crash: REPEATED, tolerated; the check passed;");
            assertThatThrownBy(Reporting.drill("upsert", database).events(STOP)::run)
                    .isInstanceOf(NotPossibleHereException.class);
        }
    }
}
