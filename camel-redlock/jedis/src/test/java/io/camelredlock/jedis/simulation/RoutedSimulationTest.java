// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.simulation.Extra;
import io.camelredlock.core.simulation.Figures.Figure;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.simulation.SchedulePlan;
import io.camelredlock.core.simulation.Schedules;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the random schedules that need this module: Sentinels, clusters, addresses, unused servers and evictions. */
@Tag("slow")
@ExtendWith(MutedLog.class)
class RoutedSimulationTest {

    @Test
    void noScheduleViolatesSafetyOrLiveness() {
        Schedules schedules = new Schedules(new ShippedRoutes()).run(SchedulePlan::needsRoutes);

        assertThat(schedules.violations().size()).as("%s", schedules).isZero();
        if (schedules.isRepresentative()) {
            assertThat(schedules.figures(Takeover.GUARDED).occurred())
                    .containsAll(Stream.of(Figure.values())
                            .filter(Figure::needsRoutes)
                            .toList());
            assertThat(schedules.figures(Takeover.ROLL_CALL).occurred())
                    .contains(
                            Figure.DOUBTS,
                            Figure.RESUMPTIONS,
                            Figure.RECLAIMS,
                            Figure.EARLY_RETURN,
                            Figure.CLOCK_STEPPED,
                            Figure.KEY_EVICTED,
                            Figure.EARLY_GRANTS,
                            Figure.PASSED_KEYS,
                            Figure.LOCKS_KEPT,
                            Figure.TERMS_KEPT,
                            Figure.ORDERLY_STOPS,
                            Figure.ADOPTIONS,
                            Figure.OTHER_MODE_JOINED,
                            Figure.FORCED_RELEASE,
                            Figure.PROCESS_PAUSED,
                            Figure.SENTINEL_RESTARTED);
        }
    }

    @Test
    void memberWithoutInfoCausesNoWait() {
        Schedules schedules = new Schedules(new ShippedRoutes())
                .run(1, 1_000, plan -> plan.extras().contains(Extra.HIDDEN_INFO));

        assertThat(schedules.figures(Takeover.MARKER).of(Figure.SCHEDULES)).isGreaterThan(5);
        assertThat(schedules.violations()).noneMatch(violation -> violation.contains("waited without a cause"));
    }

    @Test
    void seedReplaysExactly() {
        assertThat(new Schedules(new ShippedRoutes()).run(1, 40, SchedulePlan::needsRoutes))
                .hasToString(new Schedules(new ShippedRoutes())
                        .run(1, 40, SchedulePlan::needsRoutes)
                        .toString());
    }
}
