// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The two keys that show when a member last used a server (S-D4): the note of its settings, and the fingerprint. Both
 * expire. The notes also show the takeover modes (S-J7).
 */
public final class ModelTraces {

    private final VirtualTime time;
    private final Map<String, Long> modeEndMillis = new TreeMap<>();
    private long notedMillis;
    private long noteEndMillis;
    private long maxTtlMillis;
    private long fingerprintEndMillis;

    ModelTraces(VirtualTime time) {
        this.time = time;
    }

    /**
     * A member with this {@code maxTtl} uses the server. It leaves a longer fingerprint alone while that outlasts its
     * leases.
     */
    public void use(Duration maxTtl) {
        long own = maxTtl.toMillis();
        notedMillis = time.wallMillis();
        noteEndMillis = notedMillis + 3 * own;
        if (own > maxTtlMillis || fingerprintLeftMillis() < (own == maxTtlMillis ? 2 * own : own)) {
            maxTtlMillis = own;
            fingerprintEndMillis = notedMillis + 3 * own;
        }
    }

    /** A member records its takeover mode for this time. */
    public void noteMode(String mode, Duration life) {
        modeEndMillis.merge(mode, time.wallMillis() + life.toMillis(), Math::max);
    }

    /** The takeover modes that members have recorded lately. */
    public List<String> modes() {
        modeEndMillis.values().removeIf(end -> end < time.wallMillis());
        return List.copyOf(modeEndMillis.keySet());
    }

    /** A longer note stays, because it stands for a member that would write it again. */
    void evictNotes(long lifeMillis) {
        noteEndMillis = 0;
        modeEndMillis.values().removeIf(end -> end <= time.wallMillis() + lifeMillis);
    }

    void evictFingerprint() {
        fingerprintEndMillis = 0;
    }

    void replicateModes(ModelTraces master) {
        modeEndMillis.clear();
        modeEndMillis.putAll(master.modeEndMillis);
    }

    public long noteAgeMillis() {
        return time.wallMillis() - (time.wallMillis() > noteEndMillis ? 0 : notedMillis);
    }

    public long maxTtlMillis() {
        return maxTtlMillis;
    }

    /** Negative once it has expired. */
    public long fingerprintLeftMillis() {
        return fingerprintEndMillis - time.wallMillis();
    }
}
