// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.time;

import io.camelredlock.core.Ticker;
import java.util.function.LongSupplier;

/**
 * The clocks of the machine (S-L1). {@code nanoTime} stops while the machine is suspended, a lease's ttl on the nodes does
 * not, so this class adds the lead of the boot clock. Thread-safe.
 */
public final class SystemTicker implements Ticker {

    /** More than the resolution of the boot clock, far less than any suspension. */
    private static final long NOISE_NANOS = 25_000_000;

    /** A read of the boot clock can fail, so the ticker repeats it even if the wall clock shows no suspension. */
    private static final long REREAD_NANOS = 1_000_000_000;

    private static final long MILLI = 1_000_000;

    private final BootClock bootClock;
    private final LongSupplier wallClock;
    private final long originNanos;
    private final long bootOriginNanos;

    private volatile long aheadNanos; // the lead of the boot clock at its last change
    private volatile long suspendedNanos;
    private volatile long readNanos; // when the boot clock was last read
    private volatile long wallLeadMillis; // the lead of the wall clock at that time

    public SystemTicker(BootClock bootClock) {
        this(bootClock, System::currentTimeMillis);
    }

    SystemTicker(BootClock bootClock, LongSupplier wallClock) {
        this.bootClock = bootClock;
        this.wallClock = wallClock;
        this.originNanos = System.nanoTime();
        this.bootOriginNanos = bootClock.nanos();
        this.readNanos = originNanos - REREAD_NANOS;
    }

    /** The clock of the JDK's executors, which leaves out suspensions. */
    static long runningNanos() {
        return System.nanoTime();
    }

    @Override
    public long nanos() {
        // A suspension also moves the wall clock ahead, and that clock is far cheaper to read than the boot clock.
        long wall = wallMillis(); // read first, so that a pause before the next read cannot pass for a suspension
        long running = System.nanoTime();
        long wallLead = wall - Math.floorDiv(running, MILLI);
        if (Math.abs(wallLead - wallLeadMillis) > 1 || running - readNanos >= REREAD_NANOS) {
            addSuspension();
            // These are written last, so that no other thread returns the time without the suspension.
            wallLeadMillis = wallLead;
            readNanos = running;
        }
        return running + suspendedNanos;
    }

    private void addSuspension() {
        long ahead = readAheadNanos();
        if (hasMoved(ahead)) {
            // A thread that paused between the two reads sees a lead too. Only a suspension shows it twice.
            moved(Math.min(ahead, readAheadNanos()));
        }
    }

    /** How far the boot clock is ahead of the other. */
    private long readAheadNanos() {
        long running = System.nanoTime();
        return bootClock.nanos() - bootOriginNanos - (running - originNanos);
    }

    private boolean hasMoved(long ahead) {
        long gained = ahead - aheadNanos;
        return gained > NOISE_NANOS || (bootClock.mayStep() && gained < -NOISE_NANOS);
    }

    /** A clock that was set back must not hide the next suspension. */
    private synchronized void moved(long ahead) {
        if (hasMoved(ahead)) {
            suspendedNanos += Math.max(0, ahead - aheadNanos);
            aheadNanos = ahead;
        }
    }

    @Override
    public long nanosNotAhead() {
        return System.nanoTime() + suspendedNanos;
    }

    @Override
    public long doubtfulNanos() {
        return bootClock.mayStep() ? suspendedNanos : 0;
    }

    @Override
    public long wallMillis() {
        return wallClock.getAsLong();
    }
}
