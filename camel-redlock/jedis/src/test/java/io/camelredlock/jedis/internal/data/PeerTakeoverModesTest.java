// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Takeover;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which other members keep this one from signing in a roll call, and how operators read of them (S-J7). */
final class PeerTakeoverModesTest {

    private static final Duration MEMORY = Duration.ofSeconds(50);
    private static final String OURS = PeerTakeoverModes.word(Takeover.ROLL_CALL, true);

    private final PeerTakeoverModes modes = new PeerTakeoverModes(true, MEMORY);

    private String obstacle(long nowNanos) {
        return modes.confirm(0, Duration.ZERO, 0, Duration.ZERO, nowNanos)
                .orElseThrow()
                .rollCallObstacle();
    }

    @Test
    void membersThatKeepALineAreNoObstacle() {
        modes.saw(List.of(OURS), 0);

        assertThat(obstacle(0)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aMemberWithoutALineIsRememberedAsAnObstacle(Takeover mode) {
        modes.saw(List.of(OURS, PeerTakeoverModes.word(mode, false)), 0);
        modes.saw(List.of(OURS), 1);

        assertThat(obstacle(MEMORY.toNanos())).contains("takeover=");
        assertThat(obstacle(MEMORY.toNanos() + 1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"rollcall", "confirmed"})
    void theModesOfEarlierReleasesAreObstaclesThatNoMessageNames(String word) {
        modes.saw(List.of(OURS, word), 0);

        assertThat(obstacle(0)).isNotEmpty().doesNotContain(word);
        assertThat(PeerTakeoverModes.name(word)).doesNotContain(word);
    }

    @Test
    void earlierReleasesReadOurWordAsAnotherModeThatUsersCanWrite() {
        assertThat(OURS).startsWith("rollCall").isNotEqualTo("rollcall");
        assertThat(PeerTakeoverModes.name(OURS)).isEqualTo("rollCall");
    }
}
