// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of the option {@code partitions}. */
final class PartitionsOptionTest {

    @Test
    void readsNamesAndNumbers() {
        assertThat(PartitionsOption.parse(Map.of("names", " a, b/c ", "number", "3", "one", "4711,")))
                .isEqualTo(
                        Map.of("names", List.of("a", "b/c"), "number", List.of("0", "1", "2"), "one", List.of("4711")));
    }

    @Test
    void joinsTheItemsOfAYamlList() {
        assertThat(PartitionsOption.parse(Map.of("tenant.0", "7", "tenant[1]", "acme"))
                        .get("tenant"))
                .containsExactlyInAnyOrder("7", "acme");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1-10", "01..10", "1-5, 8"})
    void warnsOfANameThatLooksLikeARange(String value) {
        assertThat(PartitionsOption.warnings(Map.of("tenant", value)))
                .singleElement()
                .asString()
                .startsWith("partitions.tenant has one partition with the name '" + value.replace(", 8", ""));
    }

    @Test
    void warnsOfANameThatYamlMayHaveTurnedIntoABoolean() {
        assertThat(PartitionsOption.warnings(Map.of("land", "se,false,dk")))
                .singleElement()
                .asString()
                .startsWith("partitions.land has one partition with the name 'false'. YAML reads no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"true,false,", "no", "1-10,", "0-99,100-199", "2026-01", "eu-1", "10"})
    void acceptsOtherNamesAndConfirmedOnes(String value) {
        assertThat(PartitionsOption.warnings(Map.of("tenant", value))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "0", "-3", "10001", "99999999999999999999", "a,,b", "a,a", "a b", "a:b", "a?delete=true"})
    void refusesABadValueByName(String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PartitionsOption.parse(Map.of("tenant", value)))
                .withMessageStartingWith("partitions.tenant ");
    }
}
