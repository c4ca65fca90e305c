// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.proxy;

import io.camelredlock.testkit.Direction;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The active faults of a proxy. Only the proxy's thread uses this class. */
public final class ProxyFaults {

    private final Map<Direction, Long> delayNanos = new EnumMap<>(Direction.class);
    private final Set<Direction> cut = EnumSet.noneOf(Direction.class);
    private final Set<String> rejected = new HashSet<>();
    private int repliesToDrop;
    private int resetsBeforeReply;

    public void delay(Direction direction, Duration delay) {
        delayNanos.put(direction, delay.toNanos());
    }

    public void cut(Direction direction) {
        cut.add(direction);
    }

    /** Breaks every connection whose first request has this text in its header, as soon as it sends anything. */
    public void reject(String text) {
        rejected.add(text);
    }

    public void admit(String text) {
        rejected.remove(text);
    }

    boolean rejects(String header) {
        return !rejected.isEmpty() && rejected.stream().anyMatch(header::contains);
    }

    public void dropReplies(int count) {
        repliesToDrop = count;
    }

    public void resetBeforeReply(int count) {
        resetsBeforeReply = count;
    }

    /** Ends everything but the delays. */
    public void heal() {
        cut.clear();
        repliesToDrop = 0;
        resetsBeforeReply = 0;
    }

    long delayNanos(Direction direction) {
        return delayNanos.getOrDefault(direction, 0L);
    }

    boolean isCut(Direction direction) {
        return cut.contains(direction);
    }

    /** Returns whether to drop the bytes just read. Call it once per read. */
    boolean loses(Direction direction) {
        return direction == Direction.REPLIES && repliesToDrop > 0 && repliesToDrop-- > 0;
    }

    /** Returns whether to reset the connection after this read. Call it once per read. */
    boolean resetsAt(Direction direction) {
        return direction == Direction.REPLIES && resetsBeforeReply > 0 && resetsBeforeReply-- > 0;
    }
}
