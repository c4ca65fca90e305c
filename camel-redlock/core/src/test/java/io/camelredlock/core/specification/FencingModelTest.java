// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Fencing tokens are distinct and ordered in every reachable state, and each rule is needed for that. */
@Tag("slow")
class FencingModelTest {

    @ParameterizedTest(name = "{0} nodes, {1} overlapping attempts")
    @CsvSource({"1,3", "2,2", "3,2"})
    void tokensAreDistinctAndInOrder(int nodes, int attempts) {
        FencingModel model = new FencingModel(nodes, attempts);

        assertThat(model.findsViolation()).isFalse();
    }

    @ParameterizedTest(name = "{0} nodes, {1} attempts of which the last adopts")
    @CsvSource({"2,3", "3,2"})
    void adopterGetsAHigherToken(int nodes, int attempts) {
        FencingModel model = new FencingModel(nodes, attempts).adopting();

        assertThat(model.findsViolation()).isFalse();
    }

    @ParameterizedTest(name = "{0} nodes, {1} attempts of which the last gets the key of the first")
    @CsvSource({"1,4", "2,3", "3,3"})
    void passedKeyHasATokenOfItsOwn(int nodes, int attempts) {
        FencingModel model = new FencingModel(nodes, attempts).passing();

        assertThat(model.findsViolation()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(FencingModel.Mutant.class)
    void everyRuleIsNeeded(FencingModel.Mutant mutant) {
        FencingModel model = switch (mutant) {
            case ADOPTED_TOKEN -> new FencingModel(3, 2, mutant).adopting();
            case UNRESERVED_TOKEN -> new FencingModel(1, 3, mutant).passing();
            default -> new FencingModel(3, 2, mutant);
        };

        assertThat(model.findsViolation()).as("a violation with %s", mutant).isTrue();
    }

    @Test
    void searchReachesHeldTokens() {
        FencingModel model = new FencingModel(1, 1);

        assertThat(model.findsViolation()).isFalse();
        assertThat(model.states()).isGreaterThan(4);
    }
}
