// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows that the architecture rule for clocks can fail. */
@Tag("lint")
class ClockRuleTest {

    record StopWatch(long taken) {}

    record UsesAStopWatch(StopWatch watch) {
        long read() {
            return watch.taken();
        }
    }

    record CompletesOnTimeout(CompletableFuture<String> future) {
        CompletableFuture<String> limited() {
            return future.completeOnTimeout("late", 1, TimeUnit.SECONDS);
        }
    }

    record FailsOnTimeout(CompletableFuture<String> future) {
        CompletableFuture<String> limited() {
            return future.orTimeout(1, TimeUnit.SECONDS);
        }
    }

    record Delays(Executor executor) {
        Executor delayed() {
            return CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, executor);
        }
    }

    record UsesTheTicker(Redlock redlock) {
        long read() {
            return redlock.ticker().nanos();
        }
    }

    private static boolean isRefused(Class<?> type) {
        return HouseRules.ONLY_THE_TICKER_READS_CLOCKS
                .evaluate(new ClassFileImporter().importClasses(type))
                .hasViolation();
    }

    @ParameterizedTest
    @ValueSource(classes = {UsesAStopWatch.class, CompletesOnTimeout.class, FailsOnTimeout.class, Delays.class})
    void refusesAHiddenClock(Class<?> type) {
        assertThat(isRefused(type)).isTrue();
    }

    @Test
    void acceptsTheTicker() {
        assertThat(isRefused(UsesTheTicker.class)).isFalse();
    }
}
