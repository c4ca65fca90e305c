// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.simulation.scenario;

import io.camelredlock.core.Resource;
import io.camelredlock.core.model.ModelServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Checks the promises of marks (S-W) against what the model servers store. */
final class MarkReferee {

    static final String NAME = "work";
    private static final long NONE = -1;

    /**
     * A read that has begun, with what had been finished, what a majority had, and how often nodes had lost data by
     * then.
     */
    record Reading(String key, long finished, long onMajority, int losses) {}

    private record Copy(ModelServer server, String key) {}

    private final List<ModelServer> servers;
    private final Map<String, Long> finished = new TreeMap<>();
    private final Map<Copy, Long> lost = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final Set<String> worked = new HashSet<>();
    private int drops;
    private int losses;
    private int runs;
    private int repeats;
    private int protectedReads;
    private int skippedReads;

    MarkReferee(List<ModelServer> servers) {
        this.servers = servers;
    }

    Reading reading(String key) {
        finished.putIfAbsent(key, NONE);
        return new Reading(key, finished.getOrDefault(key, NONE), onMajority(server -> stored(server, key)), losses);
    }

    /** A read finds what was finished before it began, if a majority has kept that. */
    void read(Reading reading, OptionalLong found) {
        if (isKept(reading.finished(), reading)) {
            protectedReads++;
            require(found.orElse(NONE) >= reading.finished(), "a read missed the mark of " + reading.key());
        }
    }

    void worked(String key) {
        worked.add(key);
    }

    /** A grant shows a mark only for work that has run to its end. */
    void dropped(String key) {
        drops++;
        require(worked.contains(key), key + " was dropped although it never ran");
    }

    /** The duplicates that a worker dropped without a read. */
    int drops() {
        return drops;
    }

    void skipped() {
        skippedReads++;
    }

    /** No finished key runs again while a majority keeps its mark. */
    void begun(Reading reading, long number) {
        runs++;
        if (reading.finished() >= number) {
            repeats++;
            require(!isKept(number, reading), reading.key() + " ran again");
        }
    }

    /** A majority has stored a confirmed mark, and no node has lowered it except by losing its data. */
    void finished(String key, long number) {
        finished.merge(key, number, Math::max);
        require(
                onMajority(server -> Math.max(stored(server, key), lost.getOrDefault(new Copy(server, key), NONE)))
                        >= finished.getOrDefault(key, NONE),
                "a majority lacks the confirmed mark of " + key);
    }

    /** After one read without faults, every node has the highest number that any had. */
    void repaired(String key, long highest) {
        require(servers.stream().allMatch(server -> stored(server, key) == highest), key + " was not repaired");
    }

    void losing(ModelServer server, Runnable loss) {
        keys().forEach(key -> lost.merge(new Copy(server, key), stored(server, key), Math::max));
        losses++;
        loss.run();
    }

    long highestOnAnyNode(String key) {
        return servers.stream().mapToLong(server -> stored(server, key)).max().orElseThrow();
    }

    /** Whether a majority had the number when the read began, and has lost nothing since. */
    private boolean isKept(long number, Reading reading) {
        return number != NONE && reading.losses() == losses && reading.onMajority() >= number;
    }

    private long onMajority(ToLongFunction<ModelServer> number) {
        return servers.stream().mapToLong(number).sorted().toArray()[(servers.size() - 1) / 2];
    }

    private static long stored(ModelServer server, String key) {
        return server.markOf(new Resource(Resource.Space.MARK, NAME + ":" + key))
                .orElse(NONE);
    }

    private void require(boolean holds, String violation) {
        if (!holds) {
            violations.add(violation);
        }
    }

    Set<String> keys() {
        return finished.keySet();
    }

    List<String> violations() {
        return violations;
    }

    int runs() {
        return runs;
    }

    /** The finished keys that ran again, because a majority had lost the mark. */
    int repeats() {
        return repeats;
    }

    /** The reads that a worker left out, because its key was new. */
    int skippedReads() {
        return skippedReads;
    }

    /** The reads that had to find a mark. */
    int protectedReads() {
        return protectedReads;
    }
}
