// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.takeover;

import io.camelredlock.core.ClockSample;
import io.camelredlock.core.Evidence;
import io.camelredlock.core.Incarnation;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.internal.time.Allowance;
import io.camelredlock.core.internal.time.Validity;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * What this process has seen of one node's memory and clock, and what that makes of a grant (S-T2 to S-T4). Safe for use by
 * several threads.
 */
public final class NodeHistory {

    /** Clocks of nodes are read in milliseconds and trusted a little less than ours when they tell an age. */
    private static final long AGE_ALLOWANCE_MILLIS = 2_000;

    private final long windowNanos;
    private final long longestMillis;
    private final ClockSkewDetector guard;
    private final ClockLog log;
    private final Predecessor predecessor = new Predecessor();

    private Evidence last = Evidence.NONE;
    private ClockSample lastLook = ClockSample.NONE;
    private Incarnation known = Incarnation.UNKNOWN;
    private boolean marked;
    private long sinceNanos;
    private long firstAgeMillis;
    private boolean old;
    private boolean vanished;
    private long vanishedNanos;
    private boolean stepped;
    private long steppedNanos;

    /** {@code log} is told of a clock that did not stay with ours. */
    public NodeHistory(RedlockOptions options, ClockLog log) {
        this.log = log;
        this.windowNanos = Allowance.longestHold(options).toNanos();
        this.longestMillis = options.longestMaxTtl().toMillis();
        this.guard = new ClockSkewDetector(
                windowNanos,
                options.slowestLook().toNanos(),
                options.shortestMaxTtl().dividedBy(2).toNanos());
    }

    /**
     * Takes into account what a reply shows; {@code now} tells the time it is seen at, not before its arrival, and is not asked
     * for it while all is well: that clock is slow to read.
     */
    public synchronized void observe(Evidence shown, LongSupplier now) {
        last = shown;
        if (Incarnations.isKnown(shown.incarnation()) && !shown.incarnation().equals(known)) {
            remember(shown, now);
        }
        if (shown.vanished()) {
            vanished = true;
            vanishedNanos = now.getAsLong();
        }
        if (!guard.observe(shown.clock())) {
            stepped = true;
            steppedNanos = now.getAsLong();
            log.parted(lastLook, shown.clock());
        }
        lastLook = shown.clock().nodeMillis() == 0 ? lastLook : shown.clock();
        observeLag(shown.mandate().predecessorLag());
    }

    /** The marker's age shortens the wait, unless the clock that measured the age was in doubt at that time. */
    private void observeLag(Duration lag) {
        if (lag.isZero() || !Incarnations.isKnown(known)) {
            return;
        }
        boolean inDoubt = stepped && Math.abs(steppedNanos - sinceNanos) < windowNanos;
        long byMarker = TimeUnit.MILLISECONDS.toNanos(longestMillis + AGE_ALLOWANCE_MILLIS - firstAgeMillis);
        predecessor.supportsLeasesUntil(sinceNanos
                + Validity.finite(lag).toNanos()
                + (inDoubt ? windowNanos : Math.min(windowNanos, byMarker)));
    }

    private void remember(Evidence shown, LongSupplier now) {
        Incarnation incarnation = shown.incarnation();
        if (!Incarnations.isContinuedBy(known, incarnation)) {
            sinceNanos = now.getAsLong();
            firstAgeMillis = Incarnations.isMarked(incarnation)
                    ? shown.clock().nodeMillis() - Incarnations.markedMillis(incarnation)
                    : 0;
            old = firstAgeMillis > longestMillis + AGE_ALLOWANCE_MILLIS;
        }
        known = incarnation;
        marked = Incarnations.isMarked(incarnation);
    }

    /** What a grant is worth that came with this evidence, which has been {@link #observe}d. */
    public synchronized GrantTrust judge(Evidence shown) {
        return predecessor.limit(judgeServer(shown), shown.clock().sentNanos());
    }

    private GrantTrust judgeServer(Evidence shown) {
        long atNanos = shown.clock().sentNanos(); // the grant is no older
        if (!shown.neverClean().isEmpty()) {
            return GrantTrust.unclean(shown.neverClean());
        }
        boolean isKnown = shown.incarnation().equals(known);
        if (isKnown ? !marked : !Incarnations.isMarked(shown.incarnation())) {
            return GrantTrust.unclean("its memory bears no valid mark yet");
        }
        if (!isKnown) {
            return GrantTrust.unclean("it has lost its memory since");
        }
        if (shown.vanished() || vanished && isWithinWindow(vanishedNanos, atNanos)) {
            return GrantTrust.unclean("a key vanished there before its time");
        }
        if (stepped && isWithinWindow(steppedNanos, atNanos)) {
            return GrantTrust.unclean("its clock stepped, or was out of sight");
        }
        if (!guard.isUsable(shown.clock())) {
            return GrantTrust.blurred("its answer took too long to tell whether its clock is right");
        }
        return old || !isWithinWindow(sinceNanos, atNanos)
                ? GrantTrust.CLEAN
                : GrantTrust.young(sinceNanos + windowNanos, "its memory is not known for long enough");
    }

    /** What the next grant will be worth, as far as the last reply tells. */
    synchronized GrantTrust foresee() {
        return judge(new Evidence(last.incarnation(), last.clock(), false, last.neverClean()));
    }

    /** How long what has been seen goes on speaking against grants. */
    synchronized long doubtfulForNanos(long nowNanos) {
        long young = old ? 0 : sinceNanos + windowNanos - nowNanos;
        long gone = vanished ? vanishedNanos + windowNanos - nowNanos : 0;
        long moved = stepped ? steppedNanos + windowNanos - nowNanos : 0;
        return Math.max(Math.max(young, gone), Math.max(moved, predecessor.remainingNanos(nowNanos)));
    }

    private boolean isWithinWindow(long thenNanos, long atNanos) {
        return atNanos - (thenNanos + windowNanos) < 0;
    }
}
