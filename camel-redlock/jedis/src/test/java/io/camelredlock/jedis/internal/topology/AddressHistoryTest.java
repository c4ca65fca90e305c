// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.internal.topology.AddressHistory.Arrival;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which changes behind an address count as a return (S-D4), and which cost nothing more. Times are in seconds. */
final class AddressHistoryTest {

    private final AddressHistory history = new AddressHistory(null, RedlockOptions.defaults());

    @Test
    void detectsReturnToAServerThatItLeftWhateverTheAgeOfItsMarker() {
        use("a", 0);
        use("b", 10);
        history.saw("a", nanos(20));

        assertThat(history.isReturn(server("a", "marker-a", 0, true), nanos(20)))
                .isTrue();
        assertThat(history.isReturn(server("a", "", 0, false), nanos(20))).isTrue();
    }

    @Test
    void acceptsTheMarkerThatAnotherMemberWroteForTheReturn() {
        use("a", 0);
        use("b", 10);
        history.saw("a", nanos(20));

        assertThat(history.isReturn(server("a", "returned", 15, true), nanos(20)))
                .isFalse();
    }

    @Test
    void countsAServerThatOnlyAProbeHasSeen() {
        use("a", 0);
        history.saw("b", nanos(5));
        history.uses("a", "marker-a"); // The old connection has not closed yet.
        history.saw("a", nanos(6));

        assertThat(history.isReturn(server("a", "marker-a", 6, false), nanos(6)))
                .isTrue();
    }

    @Test
    void detectsReturnToAServerThatThisMemberNeverUsed() {
        use("b", 1_000);
        history.saw("a", nanos(1_005));

        assertThat(history.isReturn(server("a", "old", 6, false), nanos(1_005))).isTrue();
        assertThat(history.isReturn(server("a", "old", 66, true), nanos(1_005))).isTrue();
    }

    @Test
    void aRestartOrAPromotionThatOtherMembersSawFirstIsNoReturn() {
        use("a", 1_000);
        history.saw("b", nanos(1_005));

        assertThat(history.isReturn(server("b", "restarted", 4, false), nanos(1_005)))
                .isFalse();
        assertThat(history.isReturn(server("b", "promoted", 64, true), nanos(1_005)))
                .isFalse();
    }

    @Test
    void aNewConnectionToTheSameServerIsNoReturn() {
        use("a", 0);
        use("b", 10);
        history.saw("a", nanos(9)); // A probe for the first connection ends late.
        history.saw("b", nanos(500));

        assertThat(history.isReturn(server("b", "marker-b", 9_000, false), nanos(500)))
                .isFalse();
    }

    @Test
    void aServerWithoutItsReplicasCountsOnlyAfterTheLongestHoldWithoutMembers() {
        history.saw("a", 0);

        assertThat(history.isReturn(new Arrival("a", "old", 900_000, false, true, 21_000), 0))
                .isTrue();
        assertThat(history.isReturn(new Arrival("a", "old", 900_000, false, true, 19_000), 0))
                .isFalse();
        assertThat(history.isReturn(new Arrival("a", "old", 900_000, false, false, 21_000), 0))
                .isFalse();
        assertThat(history.isReturn(new Arrival("a", "returned", 5, true, true, 21_000), 0))
                .isFalse();
    }

    @Test
    void anAddressThatNeverMovesNeverReturns() {
        AddressHistory fixed = new AddressHistory(Duration.ZERO, RedlockOptions.defaults());

        assertThat(fixed.isReturn(new Arrival("a", "old", 900_000, false, true, 21_000), 0))
                .isFalse();
        assertThat(fixed.predecessorLag(true)).isZero();
        assertThat(fixed.mayDateFromStart(true, false)).isTrue();
    }

    @Test
    void datesOnlyTheFirstServerFromItsStart() {
        history.saw("a", 0);
        assertThat(history.mayDateFromStart(true, true)).isTrue();
        assertThat(history.mayDateFromStart(false, true)).isFalse();
        assertThat(history.mayDateFromStart(true, false))
                .as("behind a remote address")
                .isFalse();

        history.saw("b", nanos(5));
        assertThat(history.mayDateFromStart(true, true)).isFalse();
    }

    private void use(String runId, long seconds) {
        history.saw(runId, nanos(seconds));
        history.uses(runId, "marker-" + runId);
    }

    private static Arrival server(String runId, String marker, long ageSeconds, boolean followsAnother) {
        return new Arrival(runId, marker, ageSeconds * 1_000, followsAnother, false, 0);
    }

    private static long nanos(long seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
