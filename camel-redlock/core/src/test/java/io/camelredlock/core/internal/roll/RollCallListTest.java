// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.roll;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Answer;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lines repeat few names of other lines, so that a roll grows in proportion to its members (S-P2, S-P4). */
final class RollCallListTest {

    private static final String FIRST_SIGNATURE = "n1 member signed a a b c";

    private static RollCallList roll(String... lines) {
        return RollCallList.of(Stream.of(lines)
                .map(line -> new Answer.Member("marker " + line, 1))
                .toList());
    }

    @Test
    void aSignatureKeepsOnlyTheNamesThatTheLongestOneLacks() {
        assertThat(roll(FIRST_SIGNATURE).abridge(Set.of("b", "c", "d"))).containsExactly("a", "d");
        assertThat(roll().abridge(Set.of("b", "c"))).containsExactly("b", "c");
    }

    @Test
    void anAbridgedSignatureEndsNoRollCallWithoutTheLongOne() {
        String second =
                "n2 member signed b " + String.join(" ", roll(FIRST_SIGNATURE).abridge(Set.of("b", "c")));

        assertThat(roll(FIRST_SIGNATURE, second).unsigned()).containsExactly("c");
        assertThat(roll(second).unsigned()).isNotEmpty();
    }

    @Test
    void ofTwoLinesThatListANewcomerTheFirstGoesOn() {
        RollCallList roll = roll("n1 member admitted n3", "n2 member admitted n3", "n3 member waiting");

        assertThat(roll.unadmitted("n1")).containsExactly("n3");
        assertThat(roll.unadmitted("n2")).isEmpty();
    }
}
