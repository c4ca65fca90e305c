// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Causes calls of the drilled method. Each member has a thread, because a request lasts for as long as the drill holds
 * its call.
 */
public final class CallFlow implements AutoCloseable {

    private static final long INTERVAL_MILLIS = 500;

    /** The user's caller. */
    public interface Cause {
        void call(int item, int port) throws Exception;
    }

    private final Cause cause;
    private final AtomicInteger items = new AtomicInteger();
    private ScheduledExecutorService threads = Executors.newScheduledThreadPool(0);
    private volatile String lastFailure = "";

    public CallFlow(Cause cause) {
        this.cause = cause;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The tasks end with their executor.
    public void start(List<Integer> ports) {
        threads = Executors.newScheduledThreadPool(ports.size());
        for (int port : ports) {
            threads.scheduleWithFixedDelay(() -> call(port), 0, INTERVAL_MILLIS, MILLISECONDS);
        }
    }

    private void call(int port) {
        try {
            cause.call(items.getAndIncrement(), port);
        } catch (Exception | Error failure) {
            lastFailure = " The code that was given to calls(...) last threw " + failure;
        }
    }

    /** Returns a sentence to append to a failure, or an empty text. */
    public String lastFailure() {
        return lastFailure;
    }

    /** Begins no further call, and returns whether the running ones have ended in time. */
    public boolean stop(Duration atMost) throws InterruptedException {
        threads.shutdown();
        return threads.awaitTermination(atMost.toMillis(), MILLISECONDS);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
