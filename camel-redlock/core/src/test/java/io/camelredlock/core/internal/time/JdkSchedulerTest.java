// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.Scheduler.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JdkSchedulerTest {

    private static final int TIMERS = 1_000;
    private static final long DELAY = 20_000_000;

    private final JdkScheduler scheduler = new JdkScheduler(Thread::new);
    private final List<Integer> fired = new ArrayList<>();

    @AfterEach
    void shutDown() {
        scheduler.shutDown();
    }

    @Test
    void everyTimerFiresOnceAndNeverEarly() {
        onTimerThread(() -> IntStream.range(0, TIMERS).forEach(i -> {
            long start = System.nanoTime();
            scheduler.schedule(() -> fired.add(System.nanoTime() - start < DELAY ? -1 : i), DELAY);
        }));

        assertThat(fired)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, TIMERS).boxed().toList());
    }

    @Test
    void cancellingTwiceLeavesTheOtherTimersAlone() {
        onTimerThread(() -> IntStream.range(0, TIMERS).forEach(i -> {
            scheduler.schedule(() -> fired.add(i), DELAY);
            Timer cancelled = scheduler.schedule(() -> fired.add(-1), DELAY);
            cancelled.cancel();
            cancelled.cancel();
        }));

        assertThat(fired).hasSize(TIMERS).doesNotContain(-1);
    }

    @Test
    void cancelledTimersLeaveTheQueue() {
        List<Timer> timers = IntStream.rangeClosed(1, TIMERS)
                .mapToObj(hours -> scheduler.schedule(() -> {}, TimeUnit.HOURS.toNanos(hours)))
                .toList();
        assertThat(scheduler.queued()).isEqualTo(TIMERS);

        timers.forEach(Timer::cancel);

        assertThat(scheduler.queued()).isZero();
    }

    @Test
    void aTimerThatThrowsStopsNoOther() {
        onTimerThread(() -> IntStream.range(0, TIMERS)
                .forEach(i -> scheduler.schedule(
                        () -> {
                            if (i == TIMERS / 2) {
                                throw new OutOfMemoryError("injected");
                            }
                            fired.add(i);
                        },
                        DELAY)));

        assertThat(fired).hasSize(TIMERS - 1);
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
                    scheduler.schedule(() -> done.complete(true), 2 * DELAY);
                },
                0);
        done.orTimeout(1, TimeUnit.MINUTES).join();
    }
}
