// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.pause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.camelredlock.core.integration.Pause;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PauseListTest {

    private static final Instant NOW = Instant.ofEpochMilli(5_000);

    private final PauseList list = new PauseList();

    private void hear(String text) {
        list.merge(PauseLine.parse(text).orElseThrow(), NOW);
    }

    @Test
    void theFormatIsKeptForEver() {
        PauseLine order = list.toPause("a b/ä~*", "1+1\n%", "ann", Optional.empty(), NOW);
        list.merge(order, NOW);

        assertThat(order.text()).isEqualTo("a%20b%2F%C3%A4%7E* 5000 paused 5000 0 ann 1%2B1%0A%25");
        assertThat(list.toResume("a b/ä~*", NOW.plusSeconds(1)).text())
                .isEqualTo("a%20b%2F%C3%A4%7E* 6000 resumed 5000 6000 ann 1%2B1%0A%25");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "a 1 paused 1 0 by",
                "a 1 halted 1 0 by why",
                "a -1 paused 1 0 by why",
                "a 1000000000000000 paused 1 0 by why",
                "a 1 paused 1 0 by 100%",
                "a 1 paused 1 0 by ä",
                "%61 1 paused 1 0 by why",
                "%FF 1 paused 1 0 by why"
            })
    void aDamagedLineIsNoOrder(String text) {
        assertThat(PauseLine.parse(text)).isEmpty();
    }

    @Test
    void aPauseWinsATieAndKeepsItsUnknownFields() {
        hear("a 7 resumed 1 2 by why");
        hear("a 7 paused 1 0 by why later%");
        hear("a 7 resumed 1 3 by why");

        assertThat(list.missingFrom(Set.of()))
                .extracting(PauseLine::text)
                .containsExactly("a 7 paused 1 0 by why later%");
    }

    @Test
    void aRepeatedOrderMovesNeitherTheStartNorAPastEnd() {
        hear("holds 1 paused 1000 0 by why");
        hear("over 1 paused 1000 2000 by why");

        assertThat(list.toPause("holds", "new", "bob", Optional.empty(), NOW).text())
                .isEqualTo("holds 5000 paused 1000 0 bob new");
        assertThat(list.toResume("over", NOW).text()).isEqualTo("over 5000 resumed 1000 2000 by why");
    }

    @Test
    void resumingANameThatWasNeverPausedSkipsNothing() {
        list.merge(list.toResume("a", NOW), NOW);
        list.merge(list.toResume("a", NOW), NOW);

        assertThat(list.latest("a")).isEmpty();
    }

    @Test
    void aResumptionFromAClockThatIsAheadEndsThePauseNow() {
        hear("a 9000 resumed 1000 9000 by why");

        assertThat(list.latest("a").flatMap(Pause::until)).contains(NOW);
        assertThat(list.toPause("a", "why", "by", Optional.empty(), NOW).version())
                .isEqualTo(9_001);
    }

    @Test
    void anOrderAfterTheLastVersionIsRefused() {
        hear("a 999999999999999 paused 1 0 by why");

        assertThatIllegalStateException()
                .isThrownBy(() -> list.toResume("a", NOW))
                .withMessageContaining("highest version");
    }
}
