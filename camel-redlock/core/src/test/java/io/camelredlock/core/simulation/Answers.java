// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation;

import io.camelredlock.core.model.ClientClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What engines promised to answer in one schedule, and by when: a future that is never completed leaves its caller waiting. */
final class Answers {

    /** {@code awakeNanos}: how long the process must have been awake until then. */
    private record Awaited(String what, ClientClock clock, long awakeNanos, CompletableFuture<?> future) {

        boolean isOverdue() {
            return !future.isDone() && !clock.isKilled() && clock.awakeNanos() > awakeNanos;
        }
    }

    private final Duration grace;
    private final List<Awaited> awaited = new ArrayList<>();

    /** {@code grace}: how much longer than it was asked to wait an engine may take. */
    Answers(Duration grace) {
        this.grace = grace;
    }

    /** The same future, which must be completed when the process has been awake for so long, and the grace. */
    <T> CompletionStage<T> expect(String what, ClientClock clock, Duration timeout, CompletionStage<T> answer) {
        long due = clock.awakeNanos() + timeout.plus(grace).toNanos();
        awaited.add(new Awaited(what, clock, due, answer.toCompletableFuture()));
        return answer;
    }

    /** What should have been answered by now. */
    List<String> overdue() {
        return awaited.stream()
                .filter(Awaited::isOverdue)
                .map(one -> one.what() + " was never answered")
                .toList();
    }
}
