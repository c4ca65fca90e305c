// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts that are in a step under the locks of one exchange. A loss fails each part only at its next step, and with
 * {@code stopOnException} the first of them ends the whole exchange. So the others still work when the exchange retries
 * or releases. Thread-safe.
 */
final class RunningParts {

    /** The outermost running step of a part, and the step that has made the part. */
    private record Running(StepInProgress step, StepInProgress split) {}

    /** By the id of the part. Null until the first part, because most exchanges have none. */
    @GuardedBy("this")
    private @Nullable Map<String, Running> parts;

    /** Counts the part of this step until the step ends. */
    void add(StepInProgress step, StepInProgress split) {
        Running running = new Running(step, split);
        if (put(running) && !step.watch(() -> remove(running))) {
            remove(running);
        }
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
    synchronized void excuse(ExchangeLineage asking) {
        if (parts != null) {
            parts.remove(asking.exchangeId());
            for (StepInProgress step : asking.origins()) {
                if (step.waitsFor(asking.thread())) {
                    parts.remove(step.exchangeId());
                }
            }
        }
    }

    /** Whether a part is in a step, not counting the parts of these splits. */
    synchronized boolean hasAnyExcept(List<StepInProgress> splits) {
        return parts != null && parts.values().stream().anyMatch(running -> !splits.contains(running.split()));
    }
}
