// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.ClientClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tracks the futures of one schedule, each of which must complete in time. */
final class Answers {

    /** {@code awakeNanos}: how long the process must have been awake until then. */
    private record Awaited(String what, ClientClock clock, long awakeNanos, CompletableFuture<?> future) {

        boolean isOverdue() {
            return !future.isDone() && !clock.isKilled() && clock.awakeNanos() > awakeNanos;
        }
    }

    private final Duration grace;
    private final List<Awaited> awaited = new ArrayList<>();

    /** An engine may exceed a timeout by {@code grace}. */
    Answers(Duration grace) {
        this.grace = grace;
    }

    /** Returns the future, and expects it to complete within this time plus the grace. Pauses do not count. */
    <T> CompletionStage<T> expect(String what, ClientClock clock, Duration timeout, CompletionStage<T> answer) {
        long due = clock.awakeNanos() + timeout.plus(grace).toNanos();
        awaited.add(new Awaited(what, clock, due, answer.toCompletableFuture()));
        return answer;
    }

    /** Describes the overdue futures. */
    List<String> overdue() {
        return awaited.stream()
                .filter(Awaited::isOverdue)
                .map(one -> one.what() + " was never answered")
                .toList();
    }
}
