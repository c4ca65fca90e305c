// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Times the arrivals, and decides from them whether the sender is too far ahead. Thread-safe.
 *
 * <p>Each judgement waits for the backlog, so behind a slow route an even sender would make each event longer than the
 * last. The sender may therefore be ahead of the newest arrival by about two seconds of the route's work. But a silent
 * route may be waiting for a batch to fill, or may have lost its backlog. So the brake lets go after an unusually long
 * silence, unless the drill has caused it. The lead counts from the newest arrival, because older items may be lost or
 * lie in an open group. A route that takes items in any order can thus leave old ones behind, and gets time to
 * {@linkplain #setCatchingUp catch up}.
 */
final class Pace {

    private static final int SHORTEST_LEAD = 5;
    private static final long LEAD_NANOS = Duration.ofSeconds(2).toNanos();
    private static final Duration SHORTEST_HOLD = Duration.ofSeconds(1);
    private static final int REMEMBERED = 40;

    /** A route keeps up if it takes so many of the 40 items that the sender offers in two seconds, and fewer wait. */
    private static final int NEARLY_ALL = 30;

    /** A start or a change of leader holds the sender back once or twice. A slow route does so again and again. */
    private static final int HOLDS_OF_A_SLOW_ROUTE = 3;

    /** A reading that has found new items. */
    private record Arrival(long at, long silence, int items, int backlog, boolean heldSender) {}

    private final LongSupplier clock;
    private final Duration longestHold;
    private final List<Arrival> recent = new ArrayList<>();
    private int arrived;
    private int limit = Integer.MAX_VALUE;
    private boolean keepsUp;
    private boolean outage;
    private boolean catchingUp;
    private long silentSince;
    private long askedAt;
    private long held;
    private long gapSince;
    private long longestGap;

    Pace(LongSupplier clock, Duration longestHold) {
        this.clock = clock;
        this.longestHold = longestHold;
        beginSilence();
        gapSince = silentSince;
    }

    /** Notes a reading of so many different items, of which this is the newest. */
    synchronized void saw(int items, int newest, int sent) {
        if (items <= arrived) {
            return;
        }
        long now = clock.getAsLong();
        int backlog = sent - newest - 1;
        boolean starved = catchingUp && now - silentSince >= usualSilence().toNanos();
        recent.add(new Arrival(now, outage || starved ? 0 : now - silentSince, items - arrived, backlog, held > 0));
        if (recent.size() > REMEMBERED) {
            recent.remove(0);
        }
        int lately = recent.stream()
                .filter(arrival -> now - arrival.at() < LEAD_NANOS)
                .mapToInt(Arrival::items)
                .sum();
        arrived = items;
        limit = newest + SHORTEST_LEAD + lately;
        keepsUp = lately >= NEARLY_ALL && backlog < lately;
        endGap();
        beginSilence();
    }

    /** Says whether the drill keeps the route from working. */
    synchronized void setOutage(boolean outage) {
        this.outage = outage;
        beginSilence();
    }

    /**
     * Says whether the drill waits for old items. A slow route gets no new ones meanwhile, because it might always
     * prefer those.
     */
    synchronized void setCatchingUp(boolean catchingUp) {
        this.catchingUp = catchingUp;
    }

    private void beginSilence() {
        silentSince = clock.getAsLong();
        askedAt = silentSince;
        held = 0;
    }

    /** Lets the sender pass with this item, or counts the time for which it is held back. */
    synchronized boolean tryPass(int item) {
        long now = clock.getAsLong();
        boolean isAhead = (item > limit && (outage || !keepsUp)) || (catchingUp && isSlow());
        boolean holds = isAhead && (outage || now - silentSince < usualSilence().toNanos());
        held += holds ? now - askedAt : 0;
        askedAt = now;
        return !holds;
    }

    synchronized boolean isSlow() {
        return recent.stream().filter(Arrival::heldSender).count() >= HOLDS_OF_A_SLOW_ROUTE;
    }

    /** For so long after an arrival, the route probably still works. */
    synchronized Duration usualSilence() {
        Duration usual = SHORTEST_HOLD.plusNanos(
                2 * recent.stream().mapToLong(Arrival::silence).max().orElse(0));
        return usual.compareTo(longestHold) < 0 ? usual : longestHold;
    }

    /** For how much of the present silence the sender was held back. */
    synchronized Duration held() {
        return Duration.ofNanos(held);
    }

    /**
     * Returns the backlog if it grows while the route works, and otherwise 0. One leap, as after an outage, is no
     * growth.
     */
    synchronized int growingBacklog() {
        if (recent.size() < REMEMBERED) {
            return 0;
        }
        int first = recent.getFirst().backlog();
        int middle = recent.get(REMEMBERED / 2).backlog();
        int last = recent.get(REMEMBERED - 1).backlog();
        return middle - first > SHORTEST_LEAD && last - middle > SHORTEST_LEAD ? last : 0;
    }

    /** Returns the longest time without a new item since the last call. */
    synchronized Duration takeLongestGap() {
        endGap();
        Duration gap = Duration.ofNanos(longestGap);
        longestGap = 0;
        return gap;
    }

    private void endGap() {
        long now = clock.getAsLong();
        longestGap = Math.max(longestGap, now - gapSince);
        gapSince = now;
    }
}
