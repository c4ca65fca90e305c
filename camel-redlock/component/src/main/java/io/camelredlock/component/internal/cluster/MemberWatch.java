// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.core.Membership;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Registers this member in the cluster and reports the members that join or leave. Thread-safe. */
final class MemberWatch {

    private final BiConsumer<RedlockClusterEvent.Kind, String> changed;
    private final Runnable update = this::update;
    private volatile @Nullable Membership membership;
    private Set<String> reported = Set.of();

    /** Calls {@code changed} for one change at a time, after {@link #members} reflects it. */
    MemberWatch(BiConsumer<RedlockClusterEvent.Kind, String> changed) {
        this.changed = changed;
    }

    synchronized void start(Membership cluster) {
        if (membership == null) {
            membership = cluster;
            reported = Set.of();
            cluster.join();
            cluster.watch(update);
        }
    }

    synchronized void stop() {
        Membership left = membership;
        membership = null;
        if (left != null) {
            left.unwatch(update);
            left.leave();
        }
    }

    /** The known members; empty while this watch is stopped. */
    Set<String> members() {
        Membership present = membership;
        return present == null ? Set.of() : present.members();
    }

    private synchronized void update() {
        if (membership == null) {
            return;
        }
        Set<String> before = reported;
        Set<String> now = members();
        reported = now;
        before.stream()
                .filter(id -> !now.contains(id))
                .forEach(id -> changed.accept(RedlockClusterEvent.Kind.MEMBER_LEFT, id));
        now.stream()
                .filter(id -> !before.contains(id))
                .forEach(id -> changed.accept(RedlockClusterEvent.Kind.MEMBER_JOINED, id));
    }
}
