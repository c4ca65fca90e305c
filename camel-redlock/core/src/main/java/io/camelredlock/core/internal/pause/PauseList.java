// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.internal.pause;

import io.camelredlock.core.Resource;
import io.camelredlock.core.integration.Pause;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A member's list of the operators' pauses. It keeps the winning {@link PauseLine} of each name that the member has
 * heard of, and builds the lines for the member's own orders. It does no I/O. Thread-safe.
 */
public final class PauseList {

    private final Map<String, PauseLine> lines = new ConcurrentSkipListMap<>();

    /** Keeps the line unless it knows the same or a later one, and returns whether it was news. */
    synchronized boolean merge(PauseLine line, Instant now) {
        boolean isNews = line(line.pause().name()).map(line::beats).orElse(true);
        if (isNews) {
            lines.put(line.pause().name(), line.heardAt(now));
        }
        return isNews;
    }

    List<PauseLine> missingFrom(Set<String> stored) {
        return lines.values().stream()
                .filter(line -> !stored.contains(line.text()))
                .toList();
    }

    public Optional<Pause> holding(String name, Instant now) {
        return line(name).filter(line -> line.holdsAt(now)).map(PauseLine::pause);
    }

    public List<Pause> holding(Instant now) {
        return lines.values().stream()
                .filter(line -> line.holdsAt(now))
                .map(PauseLine::pause)
                .toList();
    }

    /** Returns the present or last pause. */
    public Optional<Pause> latest(String name) {
        return lineWithPause(name).map(PauseLine::pause);
    }

    /** Returns the line that pauses the name. A pause that holds keeps its start. */
    public PauseLine toPause(String name, String reason, String by, Optional<Instant> until, Instant now) {
        Instant since = holding(name, now).map(Pause::since).orElse(now);
        return PauseLine.of(nextVersion(name, now), false, new Pause(name, reason, by, since, until));
    }

    /**
     * Returns the line that resumes the name. A pause that is over keeps its end, or further ticks would be skipped.
     */
    public PauseLine toResume(String name, Instant now) {
        Pause none = new Pause(name, "", "", Instant.EPOCH, Optional.empty());
        return PauseLine.of(
                nextVersion(name, now),
                true,
                lineWithPause(name).map(line -> line.endedBy(now)).orElse(none));
    }

    /** Whether another order has won over this one. Two resumptions do not contradict each other. */
    boolean overrules(PauseLine order) {
        return line(order.pause().name())
                .filter(known -> known.beats(order) && !(known.isResumed() && order.isResumed()))
                .isPresent();
    }

    private long nextVersion(String name, Instant now) {
        long last = line(name).map(PauseLine::version).orElse(0L);
        if (last == PauseLine.LAST_VERSION) {
            throw new IllegalStateException(
                    "The pause of " + Resource.lock(name) + " cannot change, because its line on"
                            + " Redis has the highest version. Stop all members, and remove that line from the key of the pauses.");
        }
        return Math.max(now.toEpochMilli(), last + 1);
    }

    /**
     * Returns the name's line if it describes a pause. The resumption of a name that was never paused does not, and has
     * no end.
     */
    private Optional<PauseLine> lineWithPause(String name) {
        return line(name)
                .filter(line -> !line.isResumed() || line.pause().until().isPresent());
    }

    private Optional<PauseLine> line(String name) {
        return Optional.ofNullable(lines.get(name));
    }
}
