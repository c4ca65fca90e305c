// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import io.camelredlock.core.specification.TakeoverModel.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No loss of data gives two holders, and each rule is needed for that. {@code -Dmodels=large} adds scopes that take
 * minutes.
 */
@Tag("slow")
class TakeoverModelTest {

    @ParameterizedTest(name = "{0}: {1} nodes, {2} clients, ttl {3}, {4} faults")
    @CsvSource({"STRICT,3,2,2,0", "GUARDED,3,2,2,1", "GUARDED,1,3,2,2"})
    void holdersNeverOverlap(Takeover takeover, int nodes, int clients, int ttl, int faults) {
        exhaust(new TakeoverModel(takeover, nodes, clients, ttl).faults(faults));
    }

    @ParameterizedTest(name = "{0}: {1} faults")
    @CsvSource({"STRICT,3", "GUARDED,1"})
    void healingCausesNoOverlap(Takeover takeover, int faults) {
        exhaust(new TakeoverModel(takeover, 3, 2, 2).faults(faults).healing());
    }

    @Test
    @EnabledIfSystemProperty(named = "models", matches = "large")
    void largerScopesShowNoOverlap() {
        exhaust(new TakeoverModel(Takeover.GUARDED, 3, 2, 2).faults(2));
        exhaust(new TakeoverModel(Takeover.STRICT, 3, 2, 2).healing());
    }

    private static void exhaust(TakeoverModel model) {
        assertThat(model.findsViolation()).isFalse();
        assertThat(model.states()).isGreaterThan(1000);
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsNeeded(Mutant mutant) {
        TakeoverModel model = broken(mutant);

        assertThat(model.findsViolation()).as("two holders with %s", mutant).isTrue();
    }

    private static TakeoverModel broken(Mutant mutant) {
        return switch (mutant) {
            case HEALED_NODES_VOTE_AT_ONCE ->
                new TakeoverModel(Takeover.STRICT, 3, 2, 2, mutant).faults(3).healing();
            case VANISHED_KEYS_FORGOTTEN_BY_RELEASE -> new TakeoverModel(Takeover.GUARDED, 1, 3, 2, mutant).faults(1);
            case NO_WAIT, WAIT_ENDS_A_TICK_EARLY, WAIT_COUNTED_FROM_THE_FIRST_SEND, DEADLINE_FROM_THE_REPLY ->
                new TakeoverModel(Takeover.STRICT, 3, 2, 2, mutant);
            case LATE_UNCLEAN_GRANTS_COUNT_AT_ONCE ->
                new TakeoverModel(Takeover.GUARDED, 3, 2, 2, mutant).faults(2).healing();
            default -> new TakeoverModel(Takeover.GUARDED, 3, 2, 2, mutant).faults(2);
        };
    }
}
