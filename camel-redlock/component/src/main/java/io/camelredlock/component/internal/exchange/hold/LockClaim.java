// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.component.internal.exchange.activity.RunningParts;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.component.internal.exchange.copies.StepInProgress;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.LeaseWatch;
import io.camelredlock.core.integration.ThreadLocks;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The <i>claim</i> with which the engine keeps others out after an outage has ended the lease of one
 * {@link Hold}. It lasts until the release, which therefore waits for the {@link RunningParts}. Only an
 * heir passes it. Thread-safe.
 */
public final class LockClaim {

    /** How often a wait for running work looks again. No event tells that a part has run its last step. */
    public static final Duration LOOK = Duration.ofMillis(50);

    private static final CompletionStage<?> NOW = CompletableFuture.completedFuture(null);

    private final Lease lease;
    private final ThreadLocks threadLocks;
    private final Supplier<CamelEngine> engine;

    /** The steps that have made the holder. They began before the lock, so their parts do not run under it. */
    private volatile List<StepInProgress> around = List.of();

    /** The parts of each exchange that uses the lease, or that used it when it was lost. */
    private final Set<RunningParts> parts = ConcurrentHashMap.newKeySet(2);

    LockClaim(Lease lease, ThreadLocks threadLocks, Supplier<CamelEngine> engine) {
        this.threadLocks = threadLocks;
        this.lease = lease;
        this.engine = engine;
    }

    public void ignorePartsOf(List<StepInProgress> stepsAroundHolder) {
        around = stepsAroundHolder;
    }

    void watch(RunningParts ofUser) {
        parts.add(ofUser);
    }

    void forgetUnlessLost(RunningParts ofUser) {
        if (LeaseWatch.of(lease).isValid()) {
            parts.remove(ofUser);
        }
    }

    /** Whether the lease is lost, and its names are claimed. */
    public boolean isActive() {
        return threadLocks.isClaimed(lease);
    }

    /** Whether the claim is active, and a part that began under the lock is in a step. */
    public boolean waitsForParts() {
        return waitsForPartsBut(Set.of());
    }

    public boolean waitsForPartsBut(Set<String> exchangeIds) {
        return !parts.isEmpty() && isActive() && parts.stream().anyMatch(own -> own.hasAnyExcept(around, exchangeIds));
    }

    /** Stops waiting for an exchange that asks for the names again. */
    public void excuse(ExchangeLineage asking) {
        parts.forEach(own -> own.excuse(asking));
    }

    /** Completes when the claim waits for no part: at once, or on the timer thread. */
    public CompletionStage<?> afterParts() {
        if (!waitsForParts()) {
            return NOW;
        }
        CompletableFuture<?> ended = new CompletableFuture<>();
        lookLater(engine.get(), ended, false);
        return ended;
    }

    /** It takes two quiet looks in a row, because one may fall between two steps. */
    private void lookLater(CamelEngine timers, CompletableFuture<?> ended, boolean wasQuiet) {
        timers.schedule(LOOK, () -> {
            boolean isQuiet = !waitsForParts();
            if (isQuiet && wasQuiet) {
                ended.complete(null);
            } else {
                lookLater(timers, ended, isQuiet);
            }
        });
    }
}
