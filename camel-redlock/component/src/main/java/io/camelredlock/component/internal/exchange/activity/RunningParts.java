// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.activity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts that are in a step under the locks of one exchange. A loss fails each part only at its next step, and with
 * {@code stopOnException} the first of them ends the whole exchange. So the others still work when the exchange retries
 * or releases. Thread-safe.
 *
 * <p>A split that ends under valid locks, as at its time-out, has <i>given up</i> its parts. The release would not have
 * waited for those, so no claim does.
 */
public final class RunningParts {

    /** The outermost running step of a part, and the step that has made the part. */
    private record Running(StepInProgress step, StepInProgress split) {}

    /** By the id of the part. Null until the first part, because most exchanges have none. */
    @GuardedBy("this")
    private @Nullable Map<String, Running> parts;

    /** Whether each split has given up its parts. Null like {@link #parts}. */
    @GuardedBy("this")
    private @Nullable Map<StepInProgress, Boolean> splits;

    private final BooleanSupplier hasLostLock;

    public RunningParts(BooleanSupplier hasLostLock) {
        this.hasLostLock = hasLostLock;
    }

    /** Counts the part of this step until the step ends. */
    public void add(StepInProgress step, StepInProgress split) {
        if (isNew(split)) {
            split.watch(() -> noteEnd(split, !hasLostLock.getAsBoolean()));
        }
        Running running = new Running(step, split);
        if (put(running) && !step.watch(() -> remove(running))) {
            remove(running);
        }
    }

    private synchronized boolean isNew(StepInProgress split) {
        splits = splits == null ? new WeakHashMap<>() : splits;
        return splits.putIfAbsent(split, false) == null;
    }

    private synchronized void noteEnd(StepInProgress split, boolean hasGivenUp) {
        Objects.requireNonNull(splits).put(split, hasGivenUp);
    }

    private synchronized boolean put(Running running) {
        parts = parts == null ? new HashMap<>() : parts;
        return parts.putIfAbsent(running.step().exchangeId(), running) == null;
    }

    private synchronized void remove(Running running) {
        if (parts != null) {
            parts.remove(running.step().exchangeId(), running);
        }
    }

    /** Stops counting an exchange that asks for the lock, and those that wait for it, or it would wait for itself. */
    public synchronized void excuse(ExchangeLineage asking) {
        if (parts != null) {
            parts.remove(asking.exchangeId());
            for (StepInProgress step : asking.origins()) {
                if (step.waitsFor(asking.thread())) {
                    parts.remove(step.exchangeId());
                }
            }
        }
    }

    /** Whether a part is in a step, not counting these exchanges, and the parts of the splits around the holder. */
    public synchronized boolean hasAnyExcept(List<StepInProgress> around, Set<String> exchangeIds) {
        for (Running running : parts == null ? List.<Running>of() : parts.values()) {
            if (!around.contains(running.split())
                    && !exchangeIds.contains(running.step().exchangeId())
                    && !isGivenUp(running.split(), around)) {
                return true;
            }
        }
        return false;
    }

    @GuardedBy("this")
    private boolean isGivenUp(StepInProgress split, List<StepInProgress> around) {
        for (StepInProgress step = split; step != null && !around.contains(step); step = step.origin()) {
            if (Objects.requireNonNull(splits).getOrDefault(step, false)) {
                return true;
            }
        }
        return false;
    }
}
