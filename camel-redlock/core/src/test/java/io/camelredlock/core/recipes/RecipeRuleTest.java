// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.camelredlock.core.HouseRules;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.internal.round.NodeGroup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows that the architecture rule for recipes can fail. */
@Tag("lint")
class RecipeRuleTest {

    record OnThePublicApi(Redlock redlock) {}

    record OnAnInternalType(NodeGroup nodes) {}

    private static boolean isRefused(Class<?> recipe) {
        return HouseRules.RECIPES_USE_NO_INTERNAL_FOLDER
                .evaluate(new ClassFileImporter().importClasses(recipe))
                .hasViolation();
    }

    @Test
    void acceptsARecipeOnThePublicApi() {
        assertThat(isRefused(OnThePublicApi.class)).isFalse();
    }

    @Test
    void refusesARecipeThatUsesAnInternalType() {
        assertThat(isRefused(OnAnInternalType.class)).isTrue();
    }
}
