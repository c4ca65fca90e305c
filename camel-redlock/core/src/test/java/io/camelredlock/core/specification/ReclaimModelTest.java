// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import static io.camelredlock.core.specification.ReclaimModel.Event.PROMOTION;
import static io.camelredlock.core.specification.ReclaimModel.Event.RESTART;
import static io.camelredlock.core.specification.ReclaimModel.Extra.EARLY_PROMOTION;
import static io.camelredlock.core.specification.ReclaimModel.Extra.HIDDEN_REPLICAS;
import static io.camelredlock.core.specification.ReclaimModel.Extra.LATE_COMMANDS;
import static io.camelredlock.core.specification.ReclaimModel.Extra.LONG_LINES;
import static io.camelredlock.core.specification.ReclaimModel.Extra.NEWCOMER;
import static io.camelredlock.core.specification.ReclaimModel.Extra.NEW_PROCESSES;
import static io.camelredlock.core.specification.ReclaimModel.Extra.ONE_MACHINE;
import static io.camelredlock.core.specification.ReclaimModel.Extra.UNNOTICED_PROMOTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.specification.ReclaimModel.Extra;
import io.camelredlock.core.specification.ReclaimModel.Mutant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No restart or promotion lets a lease go on after a later one, and each rule is needed for that. {@code
 * -Dmodels=large} adds scopes that take minutes.
 */
@Tag("slow")
class ReclaimModelTest {

    @ParameterizedTest
    @EnumSource(names = {"NEWCOMER", "LATE_COMMANDS", "LONG_LINES"})
    void restartIsSafe(Extra extra) {
        exhaust(new ReclaimModel(List.of(RESTART), extra));
    }

    @Test
    void restartIsSafeWhileProcessesEndOnOneMachine() {
        exhaust(new ReclaimModel(List.of(RESTART), NEW_PROCESSES, ONE_MACHINE));
    }

    @Test
    @EnabledIfSystemProperty(named = "models", matches = "large")
    void largerScopesShowThatAPromotionIsSafe() {
        exhaust(new ReclaimModel(List.of(PROMOTION)));
        exhaust(new ReclaimModel(List.of(PROMOTION), NEWCOMER));
    }

    private static void exhaust(ReclaimModel model) {
        assertThat(model.findsViolation()).isFalse();
        assertThat(model.moves()).as("leases in doubt that went on on new data").isPositive();
    }

    @Test
    void searchFindsTheStatedLimits() {
        assertThat(List.of(
                        new ReclaimModel(List.of(PROMOTION), NEWCOMER, UNNOTICED_PROMOTION),
                        new ReclaimModel(List.of(RESTART, PROMOTION), NEWCOMER, EARLY_PROMOTION)))
                .allMatch(ReclaimModel::findsViolation);
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsNeeded(Mutant mutant) {
        ReclaimModel model = scopeFor(mutant).with(mutant);

        assertThat(model.findsViolation()).as("a violation with %s", mutant).isTrue();
    }

    private static ReclaimModel scopeFor(Mutant mutant) {
        return switch (mutant) {
            case RECLAIM_IGNORES_A_HIGHER_COUNTER -> new ReclaimModel(List.of(RESTART), LATE_COMMANDS);
            case CALL_IN_DOUBT_FORFEITS_NOTHING -> new ReclaimModel(List.of(RESTART), LONG_LINES);
            case SILENT_LINE_RUNS_OUT_A_TICK_EARLY -> new ReclaimModel(List.of(RESTART), NEWCOMER);
            case SIGNED_ON_A_HIDDEN_REPLICA -> new ReclaimModel(List.of(PROMOTION), NEWCOMER, HIDDEN_REPLICAS);
            case NO_SERVER_IS_SUSPECT -> new ReclaimModel(List.of(PROMOTION), NEWCOMER);
            default -> new ReclaimModel(List.of(RESTART));
        };
    }
}
