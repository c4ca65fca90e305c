// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.outage;

import io.camelredlock.component.internal.support.engine.CamelEngine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Applies the timeout to an exchange that outwaits a busy lock, once its unit of work keeps another lock. The holder
 * may be waiting for that one. Another part can take it at any moment, so the engine's timer looks again and again.
 *
 * <p>The timeout begins anew whenever the unit keeps no lock, and after an outage. It is shortened at random, so that
 * one of two items in a deadlock usually gets its lock.
 */
public final class KeptLockWatch {

    private static final int LOOKS_PER_TIMEOUT = 10;

    private final CamelEngine engine;
    private final BooleanSupplier keepsLock;
    private final Runnable giveUp;
    private int looksInARow;

    /** The timer's thread calls {@code keepsLock} and {@code giveUp}. */
    public KeptLockWatch(CamelEngine engine, BooleanSupplier keepsLock, Runnable giveUp) {
        this.engine = engine;
        this.keepsLock = keepsLock;
        this.giveUp = giveUp;
    }

    /** Watches until the wait has ended. */
    @SuppressWarnings("FutureReturnValueIgnored") // The step reads the failure.
    public void during(CompletableFuture<?> wait, Duration timeout) {
        long pause = engine.redlock().threadLocks().shortenAtRandom(timeout).toNanos() / LOOKS_PER_TIMEOUT;
        try {
            Future<?> looks = engine.timers().scheduleWithFixedDelay(this::look, pause, pause, TimeUnit.NANOSECONDS);
            wait.whenComplete((_, _) -> looks.cancel(false));
        } catch (RejectedExecutionException closed) {
            wait.cancel(true);
        }
    }

    private void look() {
        looksInARow = Outage.of(engine.redlock()).isEmpty() && keepsLock.getAsBoolean() ? looksInARow + 1 : 0;
        if (looksInARow == LOOKS_PER_TIMEOUT) {
            giveUp.run();
        }
    }
}
