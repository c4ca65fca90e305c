// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.mark;

import io.camelredlock.core.Resource;
import io.camelredlock.core.internal.concurrent.FailureGuard;
import io.camelredlock.core.internal.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The marks of finished work that this member is still trying to write. Its own reads find them, so that it does not
 * repeat its work when it gets the lease again before a node has the mark (S-W10). Thread-safe.
 */
public final class UnwrittenMarks {

    /**
     * A mark that is being written. Reads use it only after the work's lease has ended, because until then nobody can
     * repeat the work.
     */
    private record Unwritten(long number, long sinceNanos, BooleanSupplier isLeased) {}

    private final Timers timers;
    private final long longestTtlNanos;
    private final Map<Resource, List<Unwritten>> byMark = new ConcurrentHashMap<>();
    private volatile boolean hasHadAny;
    private volatile long lastEndNanos;

    UnwrittenMarks(Timers timers, Duration longestTtl) {
        this.timers = timers;
        this.longestTtlNanos = longestTtl.toNanos();
    }

    /** Remembers the mark of a failed round until its caller stops repeating that round. */
    public void add(Resource mark, long number, CompletableFuture<?> end) {
        add(mark, new Unwritten(number, timers.nowNotAhead(), () -> false), end);
    }

    void add(Resource mark, long number, long sinceNanos, BooleanSupplier isLeased, CompletableFuture<?> end) {
        add(mark, new Unwritten(number, sinceNanos, isLeased), end);
    }

    @SuppressWarnings("ReferenceEquality") // two writers may add equal entries
    private void add(Resource mark, Unwritten added, CompletableFuture<?> end) {
        byMark.merge(
                mark,
                List.of(added),
                (earlier, one) -> Stream.concat(earlier.stream(), one.stream()).toList());
        FailureGuard.whenDone(end, (_, _) -> {
            lastEndNanos = timers.nowNotAhead();
            hasHadAny = true;
            byMark.computeIfPresent(mark, (_, all) -> {
                List<Unwritten> rest = all.stream().filter(one -> one != added).toList();
                return rest.isEmpty() ? null : rest;
            });
        });
    }

    /**
     * Adds the unwritten mark to the result of a read. It looks before the read begins, because the mark may reach a
     * node just after that has answered.
     */
    public CompletableFuture<OptionalLong> read(Resource mark, MarkRounds rounds) {
        List<Unwritten> own = byMark.get(mark);
        return rounds.read(mark).thenApply(found -> own == null ? found.number() : highest(found, own));
    }

    private OptionalLong highest(MarkReading found, List<Unwritten> own) {
        long now = timers.nowNotAhead();
        return Stream.concat(
                        found.number().stream().boxed(),
                        own.stream()
                                .filter(one -> !one.isLeased().getAsBoolean())
                                .filter(one -> found.rulesOutClearWithin(now - one.sinceNanos()))
                                .map(Unwritten::number))
                .mapToLong(Long::longValue)
                .max();
    }

    /** Whether a mark may have been unwritten when the nodes granted a lease that has just begun. */
    public boolean hadAnyLately() {
        return !byMark.isEmpty() || (hasHadAny && timers.nowNotAhead() - lastEndNanos < longestTtlNanos);
    }
}
