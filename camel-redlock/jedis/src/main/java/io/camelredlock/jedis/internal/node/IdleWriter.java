// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import io.camelredlock.core.Ticker;
import io.camelredlock.jedis.internal.connection.Sleeper;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a caller write its command while the node's thread sleeps. The reply then wakes that thread, which saves a thread switch and
 * four system calls per node and round.
 *
 * <p>A frozen node cannot block the caller: the thread sleeps only when the node has answered everything, so the socket's buffer is
 * empty, and only one small command is written per sleep.
 */
final class IdleWriter implements Sleeper {

    private final Sleeper connection;
    private final Ticker ticker;
    private final BooleanSupplier write;
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isLent;
    private long lentUntilNanos;
    private @Nullable Throwable failure;

    /** {@code write} may use the state of the node's thread, and returns whether it wrote. */
    IdleWriter(Sleeper connection, Ticker ticker, BooleanSupplier write) {
        this.connection = connection;
        this.ticker = ticker;
        this.write = write;
    }

    /** Throws what a caller's write threw. */
    @Override
    public void sleep(long nanos) {
        lentUntilNanos = ticker.nanosNotAhead() + nanos;
        setLent(true);
        try {
            connection.sleep(nanos);
        } finally {
            setLent(false);
        }
        if (failure instanceof RuntimeException exception) {
            throw exception;
        }
        if (failure instanceof Error error) {
            throw error;
        }
    }

    @Override
    public void wake() {
        connection.wake();
    }

    @Override
    public void callQueued() {
        if (!tryWrite()) {
            wake();
        }
    }

    private boolean tryWrite() {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            // After a pause of the process, the thread must first see whether the node has hung up.
            boolean mayWrite = isLent && ticker.nanosNotAhead() - lentUntilNanos < 0;
            isLent = false;
            return mayWrite && write.getAsBoolean();
        } catch (RuntimeException | Error thrown) {
            failure = thrown;
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void setLent(boolean value) {
        lock.lock();
        try {
            isLent = value;
        } finally {
            lock.unlock();
        }
    }
}
