// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PatienceTest {

    private static final long VOTE = millis(500);

    private final Patience patience = new Patience(VOTE, millis(30_000));

    private static long millis(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    @Test
    void threeLateAnswersInARowAreTooMany() {
        assertThat(patience.isOverAfter(millis(600))).isFalse();
        assertThat(patience.isOverAfter(millis(600))).isFalse();
        assertThat(patience.isOverAfter(millis(600))).isTrue();
    }

    @Test
    void anAnswerInTimeBetweenThemExcusesTheOthers() {
        patience.isOverAfter(millis(600));
        patience.isOverAfter(millis(600));
        patience.isOverAfter(VOTE);

        assertThat(patience.isOverAfter(millis(600))).isFalse();
    }

    @Test
    void onePauseOfTheMachineIsNoReason() {
        assertThat(patience.isOverAfter(millis(20_000))).isFalse();
    }

    @Test
    void aNodeThatStaysSlowIsConnectedLessAndLessOften() {
        int replaced = 0;
        for (int second = 0; second < 600; second++) {
            if (patience.isOverAfter(millis(1_000))) {
                patience.replaced();
                replaced++;
            }
        }

        assertThat(replaced).as("in ten minutes").isBetween(8, 16);
    }

    @Test
    void toleratesAFewMissedVotesAtAnyTtl() {
        assertThat(patience.readTimeoutMillis()).isEqualTo(1_500);
        assertThat(new Patience(millis(1), millis(1_000)).readTimeoutMillis()).isEqualTo(1_000);

        patience.replaced();
        assertThat(patience.readTimeoutMillis()).as("perhaps it is slow").isEqualTo(3_000);
        for (int i = 0; i < 10; i++) {
            patience.replaced();
        }
        assertThat(patience.readTimeoutMillis()).isEqualTo(30_000);

        patience.isOverAfter(millis(1));
        assertThat(patience.readTimeoutMillis()).isEqualTo(1_500);
    }
}
