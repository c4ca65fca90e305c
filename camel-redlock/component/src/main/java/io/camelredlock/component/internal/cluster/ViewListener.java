// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.internal.engine.CoalescingTask;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One listener of a view. It receives the current state, one call at a time, and skips states that it was too slow for.
 * One queue per view would let the slowest listener delay all others.
 */
final class ViewListener {

    private static final Logger LOG = LoggerFactory.getLogger(ViewListener.class);

    private final CamelClusterView view;
    private final BooleanSupplier silent;
    private final Supplier<Update> updates;
    private final CamelClusterEventListener listener;
    private final CoalescingTask delivery;

    private volatile boolean removed;
    private @Nullable Update delivered;
    private Map<String, CamelClusterMember> knownMembers = Map.of();

    ViewListener(
            CamelClusterView view,
            CamelClusterEventListener listener,
            ListenerCalls calls,
            BooleanSupplier silent,
            Supplier<Update> updates) {
        this.silent = silent;
        this.updates = updates;
        this.view = view;
        this.listener = listener;
        this.delivery = new CoalescingTask("deliver a leadership event", () -> calls.run(listener, this::deliver));
    }

    boolean is(CamelClusterEventListener other) {
        return listener == other;
    }

    /** Prevents further calls. Does not wait for a running call, which may be waiting for the caller. */
    void remove() {
        removed = true;
    }

    /** The task that calls the listener. */
    CoalescingTask delivery() {
        return delivery;
    }

    private void deliver() {
        Update update = updates.get();
        if (removed || silent.getAsBoolean()) {
            return;
        }
        if (listener instanceof CamelClusterEventListener.Leadership leadership && !update.equals(delivered)) {
            delivered = update;
            callListener(
                    () -> leadership.leadershipChanged(view, view.getLeader().orElse(null)));
        }
        if (listener instanceof CamelClusterEventListener.Membership membership) {
            deliverMembers(membership);
        }
    }

    private void deliverMembers(CamelClusterEventListener.Membership membership) {
        Map<String, CamelClusterMember> before = knownMembers;
        Map<String, CamelClusterMember> now = new LinkedHashMap<>(); // keeps the local member first
        view.getMembers().forEach(member -> now.put(member.getId(), member));
        knownMembers = now;
        before.forEach((id, member) -> {
            if (!now.containsKey(id)) {
                callListener(() -> membership.memberRemoved(view, member));
            }
        });
        now.forEach((id, member) -> {
            if (!before.containsKey(id)) {
                callListener(() -> membership.memberAdded(view, member));
            }
        });
    }

    private void callListener(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error failure) {
            LOG.warn("A listener of namespace '{}' failed; the others are not affected", view.getNamespace(), failure);
        }
    }

    /** A higher value of {@code repeats} makes the listener receive the same state again. */
    record Update(LeaderState state, int repeats) {}
}
