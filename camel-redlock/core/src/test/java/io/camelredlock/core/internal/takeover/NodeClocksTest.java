// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.internal.config.Quorum;
import io.camelredlock.core.internal.time.SteadyClock;
import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Ticker;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The estimate of the nodes' time. */
class NodeClocksTest {

    private static final long MILLI = 1_000_000;
    private static final long EPOCH = 1_750_000_000_000L;

    private static final long SLACK = 100;

    /** A process with a settable monotonic clock and an offset on its wall clock. */
    private static final class SettableTicker implements Ticker {
        private final long wallAheadMillis;
        private long nowMillis;

        SettableTicker(long wallAheadMillis) {
            this.wallAheadMillis = wallAheadMillis;
        }

        @Override
        public long nanos() {
            return nowMillis * MILLI;
        }

        @Override
        public long wallMillis() {
            return EPOCH + nowMillis + wallAheadMillis;
        }
    }

    private SettableTicker process = new SettableTicker(0);
    private NodeClocks clocks = clocks(3);

    private NodeClocks clocks(int nodes) {
        return new NodeClocks(Quorum.of(nodes), SLACK, new SteadyClock(process));
    }

    /** A reply that took 20 ms, from a clock with this offset. */
    private void see(int node, long atMillis, long aheadMillis) {
        process.nowMillis = atMillis + 10;
        clocks.observe(
                node,
                new ClockSample(EPOCH + atMillis + aheadMillis, (atMillis - 10) * MILLI, (atMillis + 10) * MILLI));
    }

    @Test
    void ourClockServesUntilNodesReply() {
        clocks.observe(0, ClockSample.NONE);

        assertThat(clocks.millis(5 * MILLI)).isEqualTo(EPOCH + 5);
    }

    @Test
    void theEstimateFollowsTheMonotonicClock() {
        process = new SettableTicker(3_600_000);
        clocks = clocks(1);
        see(0, -1_000, 0);

        assertThat(clocks.millis(-500 * MILLI)).isEqualTo(EPOCH - 500);
        assertThat(clocks.millis(60_000 * MILLI)).isEqualTo(EPOCH + 60_000);
    }

    @Test
    void aSingleWrongClockDoesNotMatter() {
        see(0, 100, 3_600_000);
        see(1, 100, 3);
        see(2, 100, -2);

        assertThat(clocks.millis(200 * MILLI)).isEqualTo(EPOCH + 203);
    }

    @Test
    void aSlowReplyIsIgnored() {
        see(0, 100, 0);
        clocks.observe(0, new ClockSample(EPOCH, 0, 51 * MILLI));

        assertThat(clocks.millis(100 * MILLI)).isEqualTo(EPOCH + 100);
    }

    /** Samples clocks with these offsets in seconds; {@code ?} skips a node. */
    private void see(String seconds, long wallAheadSeconds) {
        String[] each = seconds.split(" ", -1);
        process = new SettableTicker(wallAheadSeconds * 1000);
        clocks = clocks(each.length);
        for (int node = 0; node < each.length; node++) {
            if (!each[node].equals("?")) {
                see(node, 100, Long.parseLong(each[node]) * 1000);
            }
        }
    }

    @ParameterizedTest(name = "{0}: wrong are {1}")
    @CsvSource({
        "0 0 43200, {2}",
        "43200 43200 0, {}", // the majority decides, and who is behind harms nobody
        "0 0 -43200, {}",
        "0 0 -172800, {2}", // which refuses the tokens of the others
        "0 43200, {}", // both are needed anyway
        "43200, {}",
        "0 0 0 43200, {3}",
        "0 0 43200 43200, {}", // each quorum has one that is ahead
        "0 5 10, {2}",
        "0 43200 ?, {1}", // whoever may be ahead is left out until the third is seen
        "-43200 0 ?, {1}",
        "43200 ? ?, {}", // too few to say
        "0 43200 ? 0 ?, {1}"
    })
    void aNodeThatIsAheadIsWrongWhateverOurOwnClockShows(String seconds, String wrong) {
        for (long wallAheadSeconds : new long[] {0, 43_200, 86_400, -86_400}) {
            see(seconds, wallAheadSeconds);
            BitSet all = new BitSet();
            all.set(0, seconds.split(" ").length);

            BitSet right = clocks.right(all);

            all.andNot(right);
            assertThat(all).as("our own clock %s s ahead", wallAheadSeconds).hasToString(wrong);
        }
    }

    @Test
    void ourOwnClockDoesNotMatterOnceAQuorumAgrees() {
        see("0 0 ?", -3_600);
        assertThat(clocks.isWrong(0)).isFalse();

        see("0 0 ?", 3_600);
        assertThat(clocks.millis(0)).isEqualTo(EPOCH);
    }

    @Test
    void aWrongClockIsNamedAndRightAgainOnceItIsCorrected() {
        see(0, 100, 0);
        see(1, 100, 0);
        see(2, 100, 43_200_000);
        assertThat(clocks.complaint(2)).isEqualTo("its clock is 43200.0 s ahead of the clocks of the other nodes");

        see(2, 200, SLACK / 2 + 1);
        assertThat(clocks.isWrong(2)).as("still at the edge").isTrue();
        see(2, 300, 0);

        assertThat(clocks.isWrong(2)).isFalse();
        assertThat(clocks.complaint(2)).isEmpty();
    }

    @Test
    void aSampleFromBeforeASuspensionIsIgnored() {
        see("0 0 0", 0);
        process.nowMillis = 3_600_000;

        boolean changed = clocks.observe(0, new ClockSample(EPOCH + 3_600_000, 200 * MILLI, 202 * MILLI));

        assertThat(changed).isFalse();
        assertThat(clocks.isWrong(0)).isFalse();
    }
}
