// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.model.Routes;
import io.camelredlock.core.simulation.Figures.Figure;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the engine on independent servers under random faults in virtual time. The tests of the Jedis module run the
 * other schedules. {@code src-docs/internals/simulation.md} shows how to select schedules and replay a seed.
 */
@Tag("slow")
@ExtendWith(MutedLog.class)
class SimulationTest {

    @Test
    void noScheduleViolatesSafetyOrLiveness() {
        Schedules schedules = new Schedules(Routes.NONE).run(plan -> !plan.needsRoutes());

        assertThat(schedules.violations().size()).as("%s", schedules).isZero();
        if (schedules.isRepresentative()) {
            Stream.of(Takeover.GUARDED, Takeover.STRICT, Takeover.CLASSIC)
                    .forEach(takeover -> assertEventful(takeover, schedules.figures(takeover)));
        }
    }

    private static void assertEventful(Takeover takeover, Figures figures) {
        long schedules = figures.of(Figure.SCHEDULES);
        assertThat(figures.faults()).as("faults in %s", takeover).isGreaterThanOrEqualTo(50 * schedules);
        assertThat(figures.of(Figure.TERMS)).as("terms in %s", takeover).isGreaterThanOrEqualTo(3 * schedules);
        assertThat(figures.of(Figure.HIT_SCHEDULES))
                .as("hit schedules in %s", takeover)
                .isGreaterThan(schedules / 3);
        assertThat(figures.occurred())
                .as("the kinds of event in %s", takeover)
                .containsExactlyElementsOf(Stream.of(Figure.values())
                        .filter(figure -> occurs(figure, takeover))
                        .toList());
    }

    private static boolean occurs(Figure figure, Takeover takeover) {
        return switch (figure) {
            case KEY_AND_META_DELETED -> takeover == Takeover.STRICT;
            case GRANTS_WITHOUT_CAUSE_TO_WAIT -> takeover == Takeover.GUARDED;
            case PASSED_KEYS -> takeover != Takeover.STRICT;
            case DOUBTS, RESUMPTIONS -> takeover == Takeover.GUARDED;
            case WAITS, LATE_MINTS, WORK_OUTLASTED_LEASE -> takeover != Takeover.CLASSIC;
            default ->
                !figure.needsRoutes()
                        && !figure.needsRollCall()
                        && (takeover != Takeover.CLASSIC || !figure.losesData());
        };
    }

    @Test
    void refereeCatchesClassicAfterDataLoss() {
        long violating = LongStream.range(1, 100)
                .mapToObj(seed -> Simulation.run(new SchedulePlan(seed, Takeover.CLASSIC, true, Set.of()), Routes.NONE))
                .filter(result -> !result.violations().isEmpty())
                .count();

        assertThat(violating)
                .as("schedules of 99 in which two hold at once when nodes forget")
                .isGreaterThan(20);
    }

    @ParameterizedTest
    @EnumSource(
            value = Takeover.class,
            names = {"GUARDED", "STRICT", "CLASSIC"})
    void seedReplaysExactly(Takeover takeover) {
        LongStream.range(1, 20)
                .mapToObj(seed -> SchedulePlan.of(seed, takeover, ""))
                .filter(plan -> !plan.needsRoutes())
                .forEach(plan -> assertThat(Simulation.run(plan, Routes.NONE))
                        .hasToString(Simulation.run(plan, Routes.NONE).toString()));
    }
}
