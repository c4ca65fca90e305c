// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.spi.LogEscaping;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How long the work of a job waits for a busy lock if the user has chosen no timeout. Nobody runs a failed tick again,
 * so the work waits until the next tick is due, and at most for an hour. Thread-safe.
 *
 * @param job the name of the job
 * @param untilNextTick may ask the application's schedule, so it must stay off the engine's timer
 * @param isOver ends the wait early, because the job stops or has lost its lock; it must not block
 * @param isRepeat whether an earlier run of the tick was cut off, so that the calls of this one sit out takeover waits
 */
public record TickPatience(String job, Supplier<Duration> untilNextTick, BooleanSupplier isOver, boolean isRepeat) {

    private static final Logger LOG = LoggerFactory.getLogger(TickPatience.class);
    private static final Duration LONGEST = Duration.ofHours(1);

    /** Returns the request for a further wait, after the given one has waited in vain. Empty if no time is left. */
    public Optional<LeaseRequest> after(LeaseRequest refused) {
        if (isOver.getAsBoolean()) {
            return Optional.empty();
        }
        long millis = Math.min(
                untilNextTick.get().toMillis(), LONGEST.minus(refused.timeout()).toMillis());
        if (millis <= 0) {
            return Optional.empty();
        }
        LOG.info(
                "The job {} waits up to {} ms more for {}, because it would otherwise lose its tick. For a shorter wait,"
                        + " set timeout.",
                LogEscaping.of(job),
                millis,
                refused.resources());
        return Optional.of(refused.timeout(Duration.ofMillis(millis)));
    }
}
