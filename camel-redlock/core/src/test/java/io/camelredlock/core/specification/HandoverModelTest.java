// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A hand-over gives two holders in no reachable state, and each rule is needed for that. */
@Tag("slow")
class HandoverModelTest {

    @Test
    void holdersNeverOverlap() {
        HandoverModel model = new HandoverModel(3, 2, 2);

        assertThat(model.findsViolation()).isFalse();
        assertThat(model.states()).isGreaterThan(1000);
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsNeeded(HandoverModel.Mutant mutant) {
        HandoverModel model = new HandoverModel(3, 2, 2, mutant);

        assertThat(model.findsViolation()).as("two holders with %s", mutant).isTrue();
    }
}
