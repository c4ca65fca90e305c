// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import io.camelredlock.core.Lease;
import io.camelredlock.core.integration.TickPatience;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an exchange's lease stands for: a lock, a permit, a tick or a key of the repository. That decides what later
 * steps may do with it. For example, no step may release a tick or hand a permit over.
 *
 * @param names the names by which later steps find the lease
 * @param patience how long the work of a tick waits for other locks; null for all other kinds
 */
public record LockPurpose(
        Kind kind, List<String> names, @Nullable TickPatience patience) {

    /** A lease of the idempotent repository. It has no name, so no step can re-enter or release it. */
    public static final LockPurpose GUARD = new LockPurpose(Kind.GUARD, List.of());

    /** The kinds differ in the steps that they allow. */
    public enum Kind {
        LOCK,
        PERMIT,
        TICK,
        GUARD
    }

    public LockPurpose(Kind kind, List<String> names) {
        this(kind, names, null);
    }

    public boolean isOfLockStep() {
        return kind == Kind.LOCK || kind == Kind.PERMIT;
    }

    public static LockPurpose lock(Lease lease) {
        return new LockPurpose(Kind.LOCK, lease.resources());
    }
}
