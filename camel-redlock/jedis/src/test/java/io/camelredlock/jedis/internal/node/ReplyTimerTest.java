// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Ticker;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplyTimerTest {

    private static final long VOTE_MILLIS = 500;

    private long nowNanos;

    private final Ticker ticker = new Ticker() {
        @Override
        public long nanos() {
            return nowNanos;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    };

    private final ReplyTimer timer = new ReplyTimer(ticker, millis(VOTE_MILLIS), millis(30_000));

    @Test
    void threeLateRepliesInARowAreTooMany() {
        assertThat(isTooSlowAfter(600)).isFalse();
        assertThat(isTooSlowAfter(600)).isFalse();
        assertThat(isTooSlowAfter(600)).isTrue();
    }

    @Test
    void aReplyInTimeEndsTheRowOfLateOnes() {
        isTooSlowAfter(600);
        isTooSlowAfter(600);
        isTooSlowAfter(VOTE_MILLIS);

        assertThat(isTooSlowAfter(600)).isFalse();
    }

    @Test
    void oneHiccupOfTheServerCountsOnceHoweverManyWritesItDelays() {
        IntStream.range(0, 10).forEach(write -> timer.start());
        await(20_000);
        IntStream.range(0, 10).forEach(reply -> timer.stop());

        assertThat(timer.isTooSlow()).isFalse();
    }

    @Test
    void aPauseOfTheProcessMakesNoReplyLate() {
        timer.start();
        timer.step(step -> nowNanos += millis(20_000));

        assertThat(timer.silentNanos()).isLessThan(millis(VOTE_MILLIS / 2));
        assertThat(timer.stop()).isLessThan(millis(VOTE_MILLIS / 2));
    }

    @Test
    void aNodeThatStaysSlowReconnectsLessAndLessOften() {
        int replaced = 0;
        for (int second = 0; second < 600; second++) {
            if (isTooSlowAfter(1_000)) {
                timer.replaced();
                replaced++;
            }
        }

        assertThat(replaced).as("in ten minutes").isBetween(8, 16);
    }

    @Test
    void toleratesAFewMissedVotesAtAnyTtl() {
        assertThat(timer.timeoutMillis()).isEqualTo(1_500);
        assertThat(new ReplyTimer(ticker, millis(1), millis(1_000)).timeoutMillis())
                .isEqualTo(1_000);

        timer.replaced();
        assertThat(timer.timeoutMillis()).as("perhaps it is slow").isEqualTo(3_000);
        for (int i = 0; i < 10; i++) {
            timer.replaced();
        }
        assertThat(timer.timeoutMillis()).isEqualTo(30_000);

        isTooSlowAfter(10);
        assertThat(timer.timeoutMillis()).isEqualTo(1_500);
    }

    private boolean isTooSlowAfter(long replyMillis) {
        timer.start();
        await(replyMillis);
        timer.stop();
        return timer.isTooSlow();
    }

    private void await(long millis) {
        for (long waited = 0; waited < millis; waited += 10) {
            timer.step(step -> nowNanos += millis(10));
        }
    }

    private static long millis(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }
}
