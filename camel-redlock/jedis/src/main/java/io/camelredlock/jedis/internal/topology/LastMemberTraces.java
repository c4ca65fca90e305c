// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

/**
 * The traces that the last member left on a server, as {@code idle.lua} reports them (S-D4). They tell for how long the
 * server has been idle. A master that has lost its replicas and was long idle suggests that the members used another
 * server meanwhile, where locks may still live. The <i>fingerprint</i> is the key with the settings that all members
 * share, and expires unless they use it. Immutable.
 *
 * @param noteAgeMillis how long ago a member recorded its settings; very long if none did, and negative if this member
 *     may not read them
 * @param maxTtlMillis the {@code maxTtl} in the fingerprint
 * @param fingerprintLeftMillis the time until the fingerprint expires; negative without one
 */
public record LastMemberTraces(long noteAgeMillis, long maxTtlMillis, long fingerprintLeftMillis) {

    /** A grant lets the fingerprint live for at most so many times its {@code maxTtl}. */
    private static final int FINGERPRINT_LIFE = 3;

    /**
     * The longest time for which no member may have used the server. Members that may not use sorted sets leave only
     * the fingerprint. It outlives its last use by up to a minute, so only its expiry tells when that was.
     */
    public long idleMillis() {
        if (noteAgeMillis >= 0) {
            return noteAgeMillis;
        }
        return fingerprintLeftMillis < 0 ? Long.MAX_VALUE : FINGERPRINT_LIFE * maxTtlMillis - fingerprintLeftMillis;
    }
}
