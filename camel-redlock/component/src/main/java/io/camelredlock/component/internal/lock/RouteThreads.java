// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.spi.ExecutorServiceManager;

/** The threads on which routes resume after a step. A route may block them, even to wait for another route. */
public record RouteThreads(
        ExecutorServiceManager manager, ExecutorService pool, Executor executor, AsyncStep asyncStep) {

    public static final int USUAL = 32;
    private static final long STALL_MILLIS = 1_000;

    public static RouteThreads open(CamelContext context, Object owner, Supplier<ScheduledExecutorService> timers) {
        ExecutorServiceManager manager = context.getExecutorServiceManager();
        ExecutorService pool = manager.newCachedThreadPool(owner, "RedlockRoutes");
        GrowingExecutor executor = new GrowingExecutor(USUAL, pool, check -> {
            ScheduledFuture<?> unused = timers.get().schedule(check, STALL_MILLIS, TimeUnit.MILLISECONDS);
        });
        return new RouteThreads(manager, pool, executor, new AsyncStep(executor));
    }

    public void close() {
        manager.shutdown(pool);
    }
}
