// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.internal.exchange.hold.TurnsBench.Actor;
import io.camelredlock.core.harness.Samples;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order of turns and the timeouts of their waiters, without Redis or routes. */
final class ReentryTurnsTest {

    private static final int HISTORIES = Samples.LONG ? 20_000 : 500;
    private static final Duration TIMEOUT = Duration.ofMillis(100);
    private static final DefaultCamelContext CONTEXT = new DefaultCamelContext();

    private final TurnsBench bench = new TurnsBench(CONTEXT);
    private final Actor holder = bench.first;

    @BeforeAll
    static void start() {
        CONTEXT.disableJMX();
        CONTEXT.start();
    }

    @AfterAll
    static void stop() {
        CONTEXT.stop();
    }

    @Tag("thorough")
    @Test
    void afterEachEventNobodyWaitsWhomTheRuleAdmitsAndNobodyElseHasEntered() {
        List<ExecutorService> threads =
                Stream.generate(Executors::newSingleThreadExecutor).limit(5).toList();
        int woken = 0;
        try {
            for (int history = 0; history < HISTORIES; history++) {
                woken += new RandomTurns(CONTEXT, threads, Samples.SEED * HISTORIES + history).play();
            }
        } finally {
            threads.forEach(ExecutorService::shutdownNow);
        }
        assertThat(woken).as("the requests that have waited for their turn").isGreaterThan(HISTORIES);
    }

    @Test
    void theTimeoutOfAnAwaitedEntrantCountsFromTheLastTurnThatHasEnded() {
        List<ReentryTurn> parts = partsOf(holder, 4);

        endAt(90, parts.get(0));
        endAt(180, parts.get(1));

        assertThat(leftAt(200, parts.get(3))).isEqualTo(80);
        assertThat(leftAt(280, parts.get(3))).isZero();
    }

    @Test
    void nestedTurnsAreAnAdvanceOnlyForThoseWhoWaitBesideThem() {
        Actor part = holder.split();
        part.ask();
        ReentryTurn outer = holder.split().ask();
        List<ReentryTurn> nested = partsOf(part, 3);

        endAt(90, nested.get(0));

        assertThat(leftAt(100, outer)).isZero();
        assertThat(leftAt(100, nested.get(2))).isEqualTo(90);
    }

    @Test
    void aWaiterThatGivesUpIsNoAdvance() {
        List<ReentryTurn> parts = partsOf(holder, 3);

        endAt(90, parts.get(1));

        assertThat(leftAt(100, parts.get(2))).isZero();
    }

    @Test
    void unawaitedCopiesAndSingleAttemptsKeepTheirTimeout() {
        Actor late = holder.split();
        holder.stopWaiting();
        List<ReentryTurn> unawaited = List.of(late.ask(), holder.sendToQueue().ask());
        List<ReentryTurn> parts = partsOf(holder, 3);

        endAt(90, parts.get(0));

        assertThat(unawaited).allMatch(turn -> leftAt(100, turn) == 0);
        assertThat(bench.turns.renewTimeout(parts.get(2), TIMEOUT, false)).isZero();
    }

    private static List<ReentryTurn> partsOf(Actor whole, int count) {
        return Stream.generate(() -> whole.split().ask()).limit(count).toList();
    }

    private void endAt(long millis, ReentryTurn turn) {
        bench.nanos.set(Duration.ofMillis(millis).toNanos());
        bench.turns.cancel(turn);
    }

    private long leftAt(long millis, ReentryTurn turn) {
        bench.nanos.set(Duration.ofMillis(millis).toNanos());
        return bench.turns.renewTimeout(turn, TIMEOUT, true);
    }
}
