// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.simulation.Figures.Figure;
import java.util.Arrays;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engine under random faults in virtual time. {@code src-docs/simulation.md} shows how to select schedules and
 * replay a seed.
 */
class SimulationTest {

    private static final Logger LOG = LoggerFactory.getLogger(SimulationTest.class);
    private static final int SCHEDULES = Integer.getInteger("simulation.schedules", 100_000);
    private static final long SEED = Long.getLong("simulation.seed", 1);
    private static final String ONLY = System.getProperty("simulation.mode", "");
    private static final Set<Extra> EXTRAS = Stream.of(System.getProperty("simulation.extras", "")
                    .toUpperCase(Locale.ROOT)
                    .split(","))
            .filter(name -> !name.isEmpty())
            .map(Extra::valueOf)
            .collect(Collectors.toSet());

    private static final Figures TOTAL = new Figures();
    private static int schedules;
    private static int violating;

    /** With fewer schedules, a kind of fault may be missing by chance. */
    private static final int MANY = 200;

    /** A takeover mode, the faults that it tolerates, and its percentage of the schedules. */
    private enum Mode {
        GUARDED(Takeover.GUARDED, true, 70),
        STRICT(Takeover.STRICT, true, 20),
        CLASSIC(Takeover.CLASSIC, false, 10);

        private final Takeover takeover;
        private final boolean nodesForget;
        private final int share;

        Mode(Takeover takeover, boolean nodesForget, int share) {
            this.takeover = takeover;
            this.nodesForget = nodesForget;
            this.share = share;
        }

        /** At least one: a run of nothing would pass. */
        int schedules() {
            return ONLY.isEmpty() ? (int) Math.max(1, SCHEDULES * (long) share / 100) : Math.max(1, SCHEDULES);
        }

        private static boolean isDrawn(Extra extra) {
            return EXTRAS.isEmpty() ? Simulation.EXTRAS.contains(extra) : EXTRAS.contains(extra);
        }

        /** Whether schedules of this mode have such a fault, or a figure that must not be zero. */
        boolean has(Figure figure) {
            return switch (figure) {
                case KEY_AND_META_DELETED -> this == STRICT;
                case WAITS -> this != CLASSIC;
                case CONNECTIONS_REPLACED -> isDrawn(Extra.LATE_COMMANDS);
                case NODE_CLOCK_WRONG -> isDrawn(Extra.WRONG_CLOCK);
                case COUNTER_GARBLED -> isDrawn(Extra.GARBAGE_COUNTER);
                case NO_THREADS -> isDrawn(Extra.NO_THREADS);
                case ONE_ERROR -> isDrawn(Extra.ONE_ERROR);
                case FORCED_RELEASE -> isDrawn(Extra.OPERATOR);
                case FAILED_OVER, MASTER_NAMED_AGAIN -> has(Figure.SENTINEL_RESTARTED) || has(Figure.SLOT_MIGRATED);
                case SENTINEL_RESTARTED -> nodesForget && isDrawn(Extra.SENTINEL);
                case SLOT_MIGRATED -> nodesForget && isDrawn(Extra.CLUSTER);
                case ADDRESS_MOVED -> nodesForget && isDrawn(Extra.ADDRESS);
                case CLIENT_MISINFORMED -> has(Figure.FAILED_OVER) || has(Figure.ADDRESS_MOVED);
                default -> nodesForget || !figure.losesData();
            };
        }
    }

    /** The results of all schedules of a mode. */
    private static final class Sum {
        private final Figures figures = new Figures();
        private final Queue<String> violations = new ConcurrentLinkedQueue<>();
        private final int[] faults;
        private final int[] terms;

        Sum(Mode mode) {
            faults = new int[mode.schedules()];
            terms = new int[mode.schedules()];
            LongStream.range(0, mode.schedules()).parallel().forEach(i -> simulate(mode, (int) i));
        }

        private void simulate(Mode mode, int i) {
            Simulation.Result result = EXTRAS.isEmpty()
                    ? Simulation.run(SEED + i, mode.takeover, mode.nodesForget)
                    : Simulation.run(SEED + i, mode.takeover, mode.nodesForget, EXTRAS);
            if (!result.violations().isEmpty()) {
                violations.add("-Dsimulation.mode=" + mode + " -Dsimulation.schedules=1 -Dsimulation.seed=" + (SEED + i)
                        + " shows it again: "
                        + result.violations().stream().limit(5).toList());
            }
            faults[i] = (int) result.figures().faults();
            terms[i] = (int) result.figures().of(Figure.TERMS);
            synchronized (figures) {
                figures.add(result.figures());
            }
        }

        private static int median(int[] values) {
            return Arrays.stream(values)
                    .sorted()
                    .skip(values.length / 2)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** The modes that run: all, unless one is named. */
    static Stream<Mode> wanted() {
        return ONLY.isEmpty() ? Stream.of(Mode.values()) : Stream.of(Mode.valueOf(ONLY.toUpperCase(Locale.ROOT)));
    }

    @AfterAll
    static void logTotal() {
        LOG.warn("SIM schedules={} {} violations={}", schedules, TOTAL, violating);
    }

    @ParameterizedTest
    @MethodSource("wanted")
    void noScheduleViolatesSafetyOrLiveness(Mode mode) {
        long start = System.nanoTime();

        Sum sum = new Sum(mode);

        LOG.warn(
                "SIM mode={} schedules={} {} violations={}, seeds from {}, {} s",
                mode,
                mode.schedules(),
                sum.figures,
                sum.violations.size(),
                SEED,
                (System.nanoTime() - start) / 1_000_000_000);
        LOG.warn("SIM mode={} {}", mode, sum.figures.kinds());
        TOTAL.add(sum.figures);
        schedules += mode.schedules();
        violating += sum.violations.size();
        assertThat(sum.violations).as("schedules with violations").isEmpty();
        if (mode.schedules() > MANY) {
            assertThat(Sum.median(sum.faults)).as("median of faults").isGreaterThanOrEqualTo(50);
            assertThat(Sum.median(sum.terms)).as("median of terms").isGreaterThanOrEqualTo(3);
            assertThat(sum.figures.of(Figure.HIT_SCHEDULES))
                    .as("schedules in which nodes are hit right after a command")
                    .isGreaterThan(mode.schedules() / 2);
            assertThat(Figure.values())
                    .allSatisfy(figure -> assertThat(sum.figures.of(figure) > 0)
                            .as("%s happened", figure)
                            .isEqualTo(mode.has(figure)));
        }
    }

    @Test
    void theRefereeCatchesClassicAfterDataLoss() {
        long violating = LongStream.range(1, 100)
                .filter(seed -> !Simulation.run(seed, Takeover.CLASSIC, true)
                        .violations()
                        .isEmpty())
                .count();

        assertThat(violating)
                .as("schedules of 99 in which two hold at once when nodes forget")
                .isGreaterThan(20);
    }

    @ParameterizedTest
    @EnumSource(Takeover.class)
    void aSeedReplaysExactly(Takeover takeover) {
        for (long seed = 1; seed < 50; seed++) {
            assertThat(Simulation.run(seed, takeover, true).toString())
                    .isEqualTo(Simulation.run(seed, takeover, true).toString());
        }
    }
}
