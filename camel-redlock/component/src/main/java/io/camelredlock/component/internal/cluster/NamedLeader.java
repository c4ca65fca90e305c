// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.balance.NewHolders;
import io.camelredlock.core.Redlock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells a leader from a member that only holds the keys. The winner of an election holds them throughout a takeover
 * wait, and the nodes do not say whether it still waits, so this member goes by the wait that it sees itself.
 * Thread-safe.
 */
final class NamedLeader {

    private final AtomicBoolean hasHidden = new AtomicBoolean();
    private volatile String named = "";

    /** Returns the holder, unless it still has to wait. */
    Optional<String> of(Optional<String> holder, Redlock engine) {
        if (holder.isEmpty()) {
            named = "";
        } else if (!mustWait(holder.get(), engine)) {
            named = holder.get();
        } else {
            hasHidden.set(true);
            return Optional.empty();
        }
        return holder;
    }

    /** Whether a holder was hidden since the last call. No event tells a follower that the wait has ended. */
    boolean needsAnotherLook() {
        return hasHidden.getAndSet(false);
    }

    /** With several nodes, a known leader can outlast the cause. */
    private boolean mustWait(String holder, Redlock engine) {
        return NewHolders.mustWait(engine)
                && (!holder.equals(named) || engine.nodes().size() == 1);
    }
}
