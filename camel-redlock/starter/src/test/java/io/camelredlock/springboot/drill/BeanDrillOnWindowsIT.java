// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.springboot.drill;

import static io.camelredlock.testkit.BeanDrill.Event.CRASH;
import static io.camelredlock.testkit.BeanDrill.Event.STOP;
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
                    .run();

            assertThat(report.toString())
                    .startsWith("stop: not played, because Windows has no signal for an orderly stop\n"
                            + "crash: no second member entered; the tick ran again;");
            assertThatThrownBy(Reporting.drill("upsert", database).events(STOP)::run)
                    .isInstanceOf(NotPossibleHereException.class);
        }
    }
}
