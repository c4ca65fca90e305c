// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Scheduler.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thousand timers in a row share slots. */
@Tag("thorough")
class JdkSchedulerTest {

    private static final int TIMERS = 1_000;
    private static final long SHORT = 20_000_000;
    private static final long LONG = 150_000_000;

    private final JdkScheduler scheduler = new JdkScheduler(Thread::new);
    private final List<Integer> fired = new ArrayList<>();

    @AfterEach
    void shutDown() {
        scheduler.shutDown();
    }

    @ParameterizedTest
    @ValueSource(longs = {SHORT, LONG})
    void everyTimerFiresOnceAndNeverEarly(long delay) {
        onTimerThread(() -> IntStream.range(0, TIMERS).forEach(i -> {
            long start = System.nanoTime();
            scheduler.schedule(() -> fired.add(System.nanoTime() - start < delay ? -1 : i), delay);
        }));

        assertThat(fired)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, TIMERS).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(longs = {SHORT, LONG})
    void cancellingTwiceLeavesTheOtherTimersAlone(long delay) {
        onTimerThread(() -> IntStream.range(0, TIMERS).forEach(i -> {
            scheduler.schedule(() -> fired.add(i), delay);
            Timer cancelled = scheduler.schedule(() -> fired.add(-1), delay);
            cancelled.cancel();
            cancelled.cancel();
        }));

        assertThat(fired).hasSize(TIMERS).doesNotContain(-1);
    }

    @ParameterizedTest
    @ValueSource(longs = {SHORT, LONG})
    void aTimerThatThrowsStopsNoOther(long delay) {
        onTimerThread(() -> IntStream.range(0, TIMERS)
                .forEach(i -> scheduler.schedule(
                        () -> {
                            if (i == TIMERS / 2) {
                                throw new OutOfMemoryError("injected");
                            }
                            fired.add(i);
                        },
                        delay)));

        assertThat(fired).hasSize(TIMERS - 1);
    }

    @Test
    void timersThatAreCancelledLateLeaveTheQueue() {
        List<Timer> timers = new ArrayList<>();
        onTimerThread(() -> IntStream.rangeClosed(1, TIMERS)
                .forEach(i -> timers.add(
                        scheduler.schedule(() -> {}, Duration.ofHours(i).toNanos()))));
        assertThat(scheduler.queued()).isGreaterThanOrEqualTo(TIMERS);

        onTimerThread(() -> timers.forEach(Timer::cancel));

        assertThat(scheduler.queued()).as("at most the next sweep").isLessThanOrEqualTo(1);
    }

    @Test
    void aLateCancellationLeavesOtherTimersAlone() {
        onTimerThread(() -> IntStream.range(0, TIMERS).forEach(i -> {
            Timer cancelled = scheduler.schedule(() -> fired.add(-1), 3 * LONG);
            scheduler.schedule(() -> fired.add(i), 3 * LONG);
            scheduler.schedule(
                    () -> {
                        cancelled.cancel();
                        cancelled.cancel();
                    },
                    LONG);
        }));
        onTimerThread(() -> {});

        assertThat(fired).filteredOn(i -> i >= 0).hasSize(TIMERS);
    }

    @Test
    void theLongestDelayDoesNotOverflow() {
        onTimerThread(() -> scheduler.schedule(() -> fired.add(-1), Long.MAX_VALUE));

        assertThat(fired).isEmpty();
    }

    /** No timer can fire while the set-up runs. Returns after those that were due have fired. */
    private void onTimerThread(Runnable setUp) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        scheduler.schedule(
                () -> {
                    setUp.run();
                    scheduler.schedule(() -> done.complete(true), 2 * LONG);
                },
                0);
        done.orTimeout(1, TimeUnit.MINUTES).join();
    }
}
