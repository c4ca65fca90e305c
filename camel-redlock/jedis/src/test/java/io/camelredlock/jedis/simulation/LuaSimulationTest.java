// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.simulation.Figures.Figure;
import io.camelredlock.core.simulation.MutedLog;
import io.camelredlock.core.simulation.Schedules;
import io.camelredlock.jedis.internal.script.LuaData;
import io.camelredlock.jedis.internal.topology.ShippedRoutes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs random schedules of all modes on the shipped scripts. These are slower than their model, so they get fewer
 * seeds.
 */
@Tag("slow")
@ExtendWith(MutedLog.class)
class LuaSimulationTest {

    @Test
    void noScheduleViolatesSafetyOrLiveness() {
        long all = Long.getLong("simulation.schedules", 1_000);
        long count = Math.min(all, Math.max(200, all / 10));
        Schedules schedules = new Schedules(new ShippedRoutes(new LuaData()))
                .run(Long.getLong("simulation.seed", 1), count, plan -> true);

        assertThat(schedules.violations().size()).as("%s", schedules).isZero();
        if (schedules.isRepresentative()) {
            assertThat(Takeover.values())
                    .allMatch(mode -> schedules.figures(mode).of(Figure.TERMS) > 0);
            assertThat(schedules.figures(Takeover.GUARDED).occurred())
                    .contains(
                            Figure.LISTED_LOCK_EVICTED,
                            Figure.CLOCK_STEPPED,
                            Figure.FAILED_OVER,
                            Figure.FORCED_RELEASE,
                            Figure.ADOPTIONS,
                            Figure.HEIRS,
                            Figure.RESUMPTIONS,
                            Figure.WORK_OUTLASTED_LEASE,
                            Figure.HEALS);
        }
    }
}
