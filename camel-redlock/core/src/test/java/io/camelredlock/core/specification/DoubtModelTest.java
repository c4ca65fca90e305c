// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.specification;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.specification.DoubtModel.Rival;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** In no reachable state does a holder resume after a rival has begun, and each rule is needed for that. */
@Tag("slow")
class DoubtModelTest {

    @ParameterizedTest(name = "{0} nodes, of which {1} have the keys, and a second rival {2}")
    @CsvSource({
        "1,1,OF_THIS_RELEASE",
        "1,1,OF_THE_PREVIOUS_RELEASE",
        "3,2,OF_THE_PREVIOUS_RELEASE",
        "3,3,OF_THIS_RELEASE"
    })
    void noOvertakenHolderResumes(int nodes, int fullNodes, Rival second) {
        DoubtModel model = new DoubtModel(nodes, fullNodes, List.of(Rival.OF_THIS_RELEASE, second));

        assertThat(model.findsViolation()).isFalse();
        assertThat(model.hasResumed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void everyRuleIsNeeded(DoubtModel.Mutant mutant) {
        DoubtModel model = new DoubtModel(3, 3, List.of(Rival.OF_THIS_RELEASE), mutant);

        assertThat(model.findsViolation()).as("a violation with %s", mutant).isTrue();
    }
}
