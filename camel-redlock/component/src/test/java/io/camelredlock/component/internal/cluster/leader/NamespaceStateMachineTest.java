// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import static io.camelredlock.core.harness.Samples.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.camelredlock.component.internal.cluster.balance.BalancerCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The table of the machine, and its promises under seeded random events. {@link SimulatedNamespace} checks the drains.
 */
final class NamespaceStateMachineTest {

    private static final int SEEDS = LONG ? 5_000 : 100;
    private static final int EVENTS = 150;

    @ParameterizedTest
    @CsvSource({
        // present, context, in use, enabled, assignment, elected, draining, wanted
        "IDLE,      STARTED,   false, true,  COMPETE,   false, false, IDLE",
        "IDLE,      CHANGING,  true,  true,  COMPETE,   false, false, OBSERVING",
        "IDLE,      STARTED,   true,  true,  REST,      false, false, RESTING",
        "RESTING,   STARTED,   true,  true,  OBSERVE,   false, false, OBSERVING",
        "OBSERVING, STARTED,   true,  false, COMPETE,   false, false, OBSERVING",
        "OBSERVING, STARTED,   true,  true,  COMPETE,   false, false, COMPETING",
        "COMPETING, STARTED,   true,  true,  COMPETE,   true,  false, LEADING",
        "COMPETING, STOPPING,  true,  true,  COMPETE,   false, false, IDLE",
        "COMPETING, STOPPING,  true,  true,  COMPETE,   true,  false, DRAINING",
        "LEADING,   STARTED,   true,  true,  COMPETE,   false, false, COMPETING",
        "LEADING,   CHANGING,  true,  true,  COMPETE,   true,  false, LEADING",
        "LEADING,   SUSPENDED, true,  true,  COMPETE,   true,  false, DRAINING",
        "LEADING,   STARTED,   false, true,  COMPETE,   true,  false, DRAINING",
        "LEADING,   STARTED,   true,  false, COMPETE,   false, false, DRAINING",
        "LEADING,   STARTED,   true,  true,  HAND_OVER, true,  false, MOVING",
        "MOVING,    STARTED,   true,  true,  COMPETE,   true,  true,  LEADING",
        "MOVING,    STARTED,   true,  true,  OBSERVE,   true,  true,  DRAINING",
        "MOVING,    STARTED,   true,  true,  HAND_OVER, false, true,  COMPETING",
        "DRAINING,  STARTED,   true,  true,  REST,      false, true,  DRAINING",
        "DRAINING,  STARTED,   true,  true,  COMPETE,   false, true,  COMPETING",
        "DRAINING,  STARTED,   true,  false, COMPETE,   false, false, OBSERVING",
        "DRAINING,  STOPPING,  true,  true,  COMPETE,   false, false, IDLE"
    })
    void followsItsTable(ArgumentsAccessor row) {
        ElectionConditions conditions = new ElectionConditions(
                cell(row, 1, ElectionConditions.Context.class),
                cell(row, 2, Boolean.class),
                cell(row, 3, Boolean.class),
                cell(row, 4, BalancerCommand.class),
                cell(row, 5, Boolean.class),
                cell(row, 6, Boolean.class));

        assertThat(conditions.wanted(cell(row, 0, ElectionState.class))).isEqualTo(cell(row, 7, ElectionState.class));
    }

    private static <T> T cell(ArgumentsAccessor row, int column, Class<T> type) {
        return Objects.requireNonNull(row.get(column, type));
    }

    @Test
    void keepsItsPromisesUnderRandomEvents() {
        Set<ElectionState> reached = EnumSet.noneOf(ElectionState.class);
        List<SimulatedNamespace> runs = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedNamespace namespace = new SimulatedNamespace();
            Random random = new Random(seed);
            runs.add(namespace);
            assertThatCode(() -> {
                        for (int event = 0; event < EVENTS; event++) {
                            happen(namespace, random);
                            reached.add(namespace.machine.state());
                        }
                        assertLeadsAgainAndThenStops(namespace);
                    })
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }

        assertThat(reached).containsExactlyInAnyOrder(ElectionState.values());
        assertThat(runs)
                .anyMatch(run -> run.moves > 0)
                .anyMatch(run -> run.abandons > 0)
                .anyMatch(run -> run.releases > 1);
    }

    @Test
    void anOldReadingOfThePausesBeginsNoTermAndEndsNone() {
        SimulatedNamespace namespace = new SimulatedNamespace();
        namespace.machine.start(BalancerCommand.COMPETE);
        namespace.win();
        namespace.stalePauses = true;
        step(namespace);
        assertThat(namespace.machine.isLeading()).isFalse();

        namespace.stalePauses = false;
        step(namespace);
        namespace.stalePauses = true;
        step(namespace);
        assertThat(namespace.machine.isLeading()).isTrue();

        namespace.lose();
        step(namespace);
        assertThat(namespace.machine.state()).isEqualTo(ElectionState.OBSERVING);
    }

    private static void happen(SimulatedNamespace namespace, Random random) {
        NamespaceStateMachine machine = namespace.machine;
        switch (random.nextInt(18)) {
            case 0 -> machine.start(BalancerCommand.COMPETE);
            case 1 -> rarely(random, machine::stop);
            case 2 -> machine.setDisabled(random.nextInt(4) == 0);
            case 3 -> rarely(random, () -> machine.resign(Duration.ofSeconds(1)));
            case 4 -> machine.assign(List.of(BalancerCommand.values()).get(random.nextInt(4)));
            case 5 -> machine.assign(BalancerCommand.HAND_OVER);
            case 6 ->
                namespace.context = List.of(ElectionConditions.Context.values())
                        .get(random.nextInt(3) == 0 ? random.nextInt(4) : 0);
            case 7, 8 -> namespace.win();
            case 9 -> rarely(random, namespace::lose);
            case 10, 11 -> namespace.beginExchange();
            case 12 -> rarely(random, namespace::endExchanges);
            case 13 -> namespace.forcedStop = namespace.exchanges > 0 && random.nextInt(4) == 0;
            case 14 -> namespace.pass(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 50 : 5_000)));
            case 15 -> namespace.paused = random.nextInt(5) == 0;
            case 16 -> namespace.stalePauses = random.nextInt(5) == 0;
            default -> step(namespace);
        }
    }

    private static void step(SimulatedNamespace namespace) {
        NamespaceStateMachine machine = namespace.machine;
        machine.step();
        assertThat(namespace.competing).isEqualTo(machine.state().competes());
        assertThat(machine.isLeading()).isEqualTo(namespace.elected);
        if (machine.state().competes()) {
            assertThat(machine.isInUse() && !machine.isDisabled()).isTrue();
            assertThat(namespace.paused).isFalse();
            assertThat(namespace.context).isIn(ElectionConditions.Context.STARTED, ElectionConditions.Context.CHANGING);
        }
        if (machine.state().leads()) {
            assertThat(namespace.inputClosed).isEqualTo(machine.state() == ElectionState.MOVING);
            assertThat(machine.holdsListenersBack()).isFalse();
        }
    }

    private static void assertLeadsAgainAndThenStops(SimulatedNamespace namespace) {
        namespace.context = ElectionConditions.Context.STARTED;
        namespace.paused = false;
        namespace.stalePauses = false;
        namespace.machine.setDisabled(false);
        namespace.machine.start(BalancerCommand.COMPETE);
        namespace.win();
        step(namespace);
        assertThat(namespace.machine.state()).isEqualTo(ElectionState.LEADING);

        namespace.machine.stop();
        namespace.endExchanges();
        namespace.pass(Duration.ofSeconds(1));
        assertThat(namespace.machine.state()).isEqualTo(ElectionState.IDLE);
        assertThat(namespace.lease).isFalse();
    }

    private static void rarely(Random random, Runnable event) {
        if (random.nextInt(3) == 0) {
            event.run();
        }
    }
}
