// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Lets a test in virtual time call a method that sends its commands and then blocks once. */
public final class BlockingCall {

    private BlockingCall() {}

    /** Returns when the call waits for the nodes, so that it never runs beside the model. */
    public static <T> CompletableFuture<T> begin(VirtualTime time, Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> {
            Thread caller = new Thread(task, "blocking-call");
            caller.setDaemon(true);
            caller.start();
            follow(time, caller);
        });
    }

    private static void follow(VirtualTime time, Thread caller) {
        while (caller.isAlive() && !isWaiting(caller)) {
            LockSupport.parkNanos(50_000);
        }
        if (caller.isAlive()) {
            time.schedule(() -> follow(time, caller), 1_000_000);
        }
    }

    private static boolean isWaiting(Thread caller) {
        return LockSupport.getBlocker(caller) instanceof ForkJoinPool.ManagedBlocker blocker && !blocker.isReleasable();
    }
}
