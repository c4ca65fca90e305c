// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

/**
 * What INFO shows about the process of a {@link ModelServer}, and the note on evictions that the clients keep there.
 */
public final class ModelStats {

    private final long startedMillis;
    private String note = "";
    private String policy = "allkeys-lru";
    private long evicted;
    private long commands;
    private boolean showsTime;
    private boolean showsReset;

    /** {@code startedMillis} is a time on the server's clock, so a step changes the uptime, as it does in Redis. */
    ModelStats(long startedMillis) {
        this.startedMillis = startedMillis;
    }

    public long startedMillis() {
        return startedMillis;
    }

    /** Counts a script. Every script calls TIME. */
    void countScript() {
        commands++;
        showsTime = true;
    }

    void countEviction() {
        evicted++;
    }

    /** CONFIG RESETSTAT, which counts itself. */
    public void reset() {
        evicted = 0;
        commands = 0;
        showsTime = false;
        showsReset = true;
    }

    /** Whether the statistics prove that no script has run since the start (S-T7). */
    boolean isUnused() {
        return !showsTime && !showsReset;
    }

    public long evicted() {
        return evicted;
    }

    public long commands() {
        return commands;
    }

    /** The {@code maxmemory-policy} that INFO shows. It does not limit what a test may evict. */
    public String policy() {
        return policy;
    }

    public void policy(String name) {
        policy = name;
    }

    public String note() {
        return note;
    }

    public void note(String text) {
        note = text;
    }
}
