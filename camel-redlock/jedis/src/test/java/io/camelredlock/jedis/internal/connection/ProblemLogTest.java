// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProblemLogTest {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private final ProblemLog log = new ProblemLog("Node a:1", "cannot grant locks", "can grant locks again");

    @Test
    void logsALastingProblemOnceAndAgainWhenItReturns() {
        try (CapturedLog captured = new CapturedLog()) {
            log.failing("loading", 0);
            log.failing("loading", 2 * MINUTE);
            log.over();
            log.failing("loading", 4 * MINUTE);

            assertThat(captured.lines())
                    .filteredOn(line -> line.endsWith("Node a:1 cannot grant locks: loading"))
                    .hasSize(2);
        }
    }

    @Test
    void logsAnOutageThatFollowsAShortOne() {
        try (CapturedLog captured = new CapturedLog()) {
            log.failing("connection refused", 0);
            log.over();
            log.failing("connection refused", MINUTE / 6);
            log.failing("connection refused", MINUTE / 6 + MINUTE);
            log.over();

            assertThat(captured.lines())
                    .filteredOn(line -> line.contains("Node a:1"))
                    .map(line -> line.replaceFirst(".*Node a:1 ", ""))
                    .containsExactly(
                            "cannot grant locks: connection refused",
                            "can grant locks again",
                            "cannot grant locks: connection refused",
                            "can grant locks again");
        }
    }

    @Test
    void oneOutageIsOneLineHoweverTheConnectionsFail() {
        try (CapturedLog captured = new CapturedLog()) {
            log.failing("the connection broke: Connection reset", 0);
            log.failing("Connection refused", 1);
            log.failing("no answer in time", 2 * MINUTE);
            log.failing("authentication failed", 2 * MINUTE);

            assertThat(captured.lines())
                    .filteredOn(line -> line.contains("Node a:1"))
                    .map(line -> line.replaceFirst(".*cannot grant locks: ", ""))
                    .containsExactly("the connection broke: Connection reset", "authentication failed");
        }
    }

    @Test
    void aFlappingNodeCausesFewLinesAndStillReportsTheOutageThatLasts() {
        try (CapturedLog captured = new CapturedLog()) {
            for (int i = 0; i < 100; i++) {
                log.failing("flapping", i);
                log.over();
            }
            log.failing("flapping", 100);
            assertThat(captured.lines())
                    .filteredOn(line -> line.endsWith("flapping"))
                    .hasSize(4);

            log.failing("flapping", MINUTE);
            assertThat(captured.lines())
                    .filteredOn(line -> line.endsWith("flapping"))
                    .hasSize(5);
        }
    }

    @Test
    void repeatsTheSameTextAtMostOnceAMinute() {
        assertThat(log.admitLine("one", 0)).isTrue();
        assertThat(log.admitLine("one", MINUTE - 1)).isFalse();
        assertThat(log.admitLine("another", MINUTE - 1)).isTrue();
        assertThat(log.admitLine("one", MINUTE)).isTrue();
        assertThat(log.admitLine("one", 2 * MINUTE - 1)).isFalse();
    }

    @Test
    void ofVeryManyCausesTheOldestIsForgotten() {
        for (int i = 0; i < 33; i++) {
            log.admitLine("cause " + i, i);
        }

        assertThat(log.admitLine("cause 32", 40)).isFalse();
        assertThat(log.admitLine("cause 0", 40)).isTrue();
    }
}
