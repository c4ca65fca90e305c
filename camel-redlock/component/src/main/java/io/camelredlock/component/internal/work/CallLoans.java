// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lends the lock of an exchange to Java code on one thread at a time, so that the calls of parallel parts exclude each other.
 * Thread-safe.
 */
final class CallLoans {

    private static final CompletableFuture<?> NONE = CompletableFuture.completedFuture(null);

    private final Semaphore turn = new Semaphore(1, true);

    @GuardedBy("this")
    private @Nullable Thread borrower;

    @GuardedBy("this")
    private int count;

    private volatile CompletableFuture<?> returned = NONE;

    /** Returns false if another thread has kept its loan for the whole timeout. */
    boolean take(Duration timeout) {
        synchronized (this) {
            if (Thread.currentThread().equals(borrower)) {
                count++;
                return true;
            }
        }
        if (!awaitTurn(timeout)) {
            return false;
        }
        synchronized (this) {
            borrower = Thread.currentThread();
            count = 1;
            returned = new CompletableFuture<>();
        }
        return true;
    }

    private boolean awaitTurn(Duration timeout) {
        try {
            return turn.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException leftToTheCaller) {
            Thread.currentThread().interrupt();
            return turn.tryAcquire();
        }
    }

    void giveBack() {
        synchronized (this) {
            if (--count > 0) {
                return;
            }
            borrower = null;
        }
        returned.complete(null);
        turn.release();
    }

    /** Completes when the present borrower has given the lock back. */
    CompletableFuture<?> returned() {
        return returned;
    }
}
