// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.TakeoverCause;
import io.camelredlock.core.TakeoverDelay;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What member b does about four namespaces without a leader. Of a, b, c and d, it takes number 1 and is the deputy for
 * number 0.
 */
final class VacanciesTest {

    private static final long TTL = 100;
    private static final List<String> OTHERS = List.of("a", "c", "d");

    private final MovePlanner planner = new MovePlanner(Duration.ofNanos(TTL));
    private LongFunction<Optional<TakeoverDelay>> wait = now -> Optional.empty();
    private boolean hasQuorum = true;
    private List<String> others = OTHERS;
    private long now;

    @ParameterizedTest
    @CsvSource({"RESTART, true", "PAUSE, false"})
    void afterAnOutageTheMembersGatherAndEachTakesItsShare(TakeoverCause cause, boolean everyLock) {
        outageUntil(300);
        waitUntil(600, cause, everyLock);

        others = List.of();
        assertThat(until(320).compete()).as("alone").hasToString("{}");
        others = OTHERS;
        assertThat(until(326).compete()).hasToString("{1}");
    }

    @Test
    void duringTheWaitOnlyTheDeputyLooksAfterATaker() {
        waitUntil(300, TakeoverCause.NEW_SERVER, true);

        assertThat(until(60).watch()).hasToString("{0, 1}");
        assertThat(until(80).compete()).hasToString("{0, 1}");
        assertThat(until(320).watch()).hasToString("{0, 1}");
        assertThat(until(330).watch()).hasToString("{0, 1, 2, 3}");
        assertThat(until(355).compete()).hasToString("{0, 1, 2, 3}");
    }

    @Test
    void withoutAWaitNobodyGathersAndTheOutageDoesNotCountAgainstTheTakers() {
        outageUntil(300);

        assertThat(until(301).compete()).hasToString("{1}");
        assertThat(until(351).compete()).hasToString("{0, 1, 2, 3}");
    }

    @Test
    void theGatheringEndsInTimeForAShortWait() {
        waitUntil(35, TakeoverCause.RESTART, true);

        assertThat(until(9).compete()).hasToString("{}");
        assertThat(until(10).compete()).hasToString("{1}");
    }

    @Test
    void aWaitForUnreleasedLeasesAloneDelaysNothing() {
        waitUntil(300, TakeoverCause.PAUSE, false);

        assertThat(until(1).compete()).hasToString("{1}");
        assertThat(until(51).compete()).hasToString("{0, 1, 2, 3}");
    }

    @ParameterizedTest
    @EnumSource(names = {"STRICT", "UNCHECKED_SERVER"})
    void aWaitOfEachLeaderBeginsAtOnceAndAddsToThePatienceOfBystanders(TakeoverCause cause) {
        wait = time -> Optional.of(new TakeoverDelay(cause, Duration.ofNanos(300), true, ""));

        assertThat(until(1).compete()).hasToString("{1}");
        assertThat(until(51).compete()).hasToString("{0, 1}");
        assertThat(until(350).compete()).hasToString("{0, 1}");
        assertThat(until(351).compete()).hasToString("{0, 1, 2, 3}");
    }

    @Test
    void aWaitThatIsRenewedForEverStillLetsEverybodyStepIn() {
        wait = time -> Optional.of(new TakeoverDelay(TakeoverCause.EVICTION, Duration.ofNanos(300), true, ""));

        assertThat(until(380).compete()).hasToString("{0, 1, 2, 3}");
    }

    @Test
    void aMemberThatHasLongBeenWaitingDoesNotStartOverForALatecomer() {
        wait = time -> Optional.of(new TakeoverDelay(TakeoverCause.STRICT, Duration.ofNanos(300), true, ""));
        others = List.of();
        until(60);

        others = OTHERS;

        assertThat(until(70).compete()).hasToString("{0, 1, 2, 3}");
    }

    private void outageUntil(long end) {
        until(1);
        hasQuorum = false;
        assertThat(until(end).watch()).hasToString("{}");
        hasQuorum = true;
    }

    private void waitUntil(long end, TakeoverCause cause, boolean everyLock) {
        wait = time -> Optional.of(new TakeoverDelay(cause, Duration.ofNanos(end - time), everyLock, ""))
                .filter(delay -> time < end);
    }

    private MovePlanner.Step until(long end) {
        GroupSnapshot situation = new GroupSnapshot(
                4, peer("b"), others.stream().map(VacanciesTest::peer).toList(), Map.of(), new BitSet(), new BitSet());
        while (true) {
            now++;
            planner.noteNodes(hasQuorum, wait.apply(now), now);
            MovePlanner.Step step = planner.next(situation, at -> MoveReadiness.IDLE, now);
            if (now >= end) {
                return step;
            }
        }
    }

    private static PeerReport peer(String id) {
        return new PeerReport(id, 1, new BitSet(), new BitSet());
    }
}
