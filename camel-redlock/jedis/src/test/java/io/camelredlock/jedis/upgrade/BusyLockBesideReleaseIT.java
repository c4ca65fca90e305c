// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.model.BusyLock;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the waits for a busy lock with those under 0.7.0, the last release without streaks (S-A8), in virtual time.
 */
@Tag("slow")
@Tag("scenario")
@Tag("upgrade")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BusyLockBesideReleaseIT {

    private static final Logger LOG = LoggerFactory.getLogger(BusyLockBesideReleaseIT.class);
    private static final int HOLDS = 3_000;

    private EarlierEngine earlier;

    @BeforeAll
    void loadRelease() throws IOException {
        earlier = new EarlierEngine(EarlierRelease.V0_7_0);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "1,2", "3,2"})
    void aFrozenWaiterCostsLittleMore(int nodes, int members) {
        BusyLock.Load load = new BusyLock.Load(nodes, members, 8, 0, 0.1, 0);
        BusyLock before = load.start(earlier, earlier).withFrozenWaiter().run(HOLDS);
        BusyLock today = load.start().withFrozenWaiter().run(HOLDS);
        LOG.warn("{} with a frozen waiter\n  0.7.0: {}\n  today: {}", load, before, today);

        assertThat(today.waitMillis(99)).isLessThan(before.waitMillis(99) + 25);
    }

    @ParameterizedTest
    @CsvSource({"1,1", "1,2", "1,5", "2,1", "2,2", "2,5"})
    void aCallerThatCountsItsAttemptsWinsAsOften(int members, int retryCount) {
        BusyLock.Load load = new BusyLock.Load(1, members, 8, 0, 0.1, 0);
        double before = load.start(earlier, earlier).percentWonBy(earlier, retryCount);
        double today = load.start().percentWonBy(BusyLock.Engine.TODAY, retryCount);
        double mixed = load.start().percentWonBy(earlier, retryCount);
        LOG.warn(
                "{} members, {} retries: 0.7.0 wins {} %, today {} %, mixed {} %",
                members, retryCount, before, today, mixed);

        assertThat(today).isGreaterThan(before - 5); // Chance moves a part of 200 visits by that much.
    }

    @ParameterizedTest
    @CsvSource({
        "1,1,8,0,0.1,0", "1,2,8,0,0.1,0", "1,3,8,0,0.1,0", "3,2,8,0,0.1,0", "3,3,8,0,0.1,0", "1,5,8,0,0.1,0",
        "1,2,8,0,1,0", "1,3,8,0,1,0", "3,3,8,0,1,0", "1,2,8,0,3,0", "1,2,8,0,5,0", "1,2,8,0,20,0",
        "1,2,1,0,0.1,0", "3,2,1,0,0.1,0", "1,2,1,0,1,0", "1,2,1,0,5,0", "1,3,1,0,0.1,0", "1,3,2,0,1,0",
        "1,2,8,2,1,0", "1,2,8,10,0.1,0", "1,2,8,10,1,0", "3,2,8,10,1,0", "1,2,8,10,20,0", "1,3,8,2,0.1,0",
        "1,2,1,2,0.1,0", "1,2,1,10,1,0", "1,2,1,0,0.1,10", "1,2,1,0,0.1,2", "1,2,8,0,0.1,10", "1,2,8,0,0.1,2"
    })
    void noCallerPaysForStreaks(
            int nodes, int members, int callersOfLast, double furtherMillis, double workMillis, int longPercent) {
        BusyLock.Load load = new BusyLock.Load(nodes, members, callersOfLast, furtherMillis, workMillis, longPercent);
        BusyLock before = load.start(earlier, earlier).run(HOLDS);
        BusyLock today = load.start().run(HOLDS);
        BusyLock mixed = load.start(BusyLock.Engine.TODAY, earlier).run(HOLDS);
        LOG.warn("{}\n  0.7.0: {}\n  today: {}\n  mixed: {}", load, before, today, mixed);

        assertThat(List.of(today, mixed)).allSatisfy(lock -> {
            assertThat(lock.waitMillis(99)).isLessThan(before.waitMillis(99) + 25);
            assertThat(lock.percentOfLast())
                    .as("a share that counts in that percentile")
                    .isGreaterThan(3);
            if (callersOfLast == 1) {
                assertThat(lock.waitMillisOfLast(50)).isLessThan(before.waitMillisOfLast(50) + 10);
            }
        });
    }
}
