// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.core.integration;

import io.camelredlock.core.LeaseRequest;
import io.camelredlock.core.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A lock or leadership that any member holds, according to a quorum of nodes. Immutable.
 *
 * @param resource what is held
 * @param memberId the holder's id; empty if another library wrote the key
 * @param grant a short text that names this one grant for {@code Admin.forceRelease}. It is no secret
 * @param fencingToken empty if fencing is off, or if another library wrote the key. On a busy lock it can be up to 32
 *     above that of the holder, whose member reserves tokens for its next callers
 * @param remaining the longest time to live among its keys; {@link LeaseRequest#FOREVER} if one does not expire
 * @param isClaim whether the member has lost its lease in an outage, and only keeps others out until its work ends
 */
public record HeldLock(
        Resource resource,
        String memberId,
        String grant,
        OptionalLong fencingToken,
        Duration remaining,
        boolean isClaim) {

    private static final int TOKENS_PER_MILLISECOND = 1024;

    /** Returns when the holder got it, by the nodes' clocks. The fencing token contains that time, so it needs one. */
    public Optional<Instant> since() {
        return fencingToken.stream()
                .mapToObj(token -> Instant.ofEpochMilli(token / TOKENS_PER_MILLISECOND))
                .findFirst();
    }
}
