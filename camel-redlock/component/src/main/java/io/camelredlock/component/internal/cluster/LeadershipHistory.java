// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster;

import io.camelredlock.component.RedlockClusterEvent;
import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Loss;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Forwards the changes of one election to listeners and event notifiers, and records them for reports. Thread-safe. */
final class LeadershipHistory implements ElectionListener {

    private static final String IN_ORDER = "given up in order";

    private final BooleanSupplier isLeading;
    private final BiConsumer<RedlockClusterEvent.Kind, String> events;
    private final ViewListeners listeners;
    private final AtomicInteger transitions = new AtomicInteger();
    private volatile String lastLoss = "";
    private boolean leads;

    LeadershipHistory(
            ViewListeners listeners, BooleanSupplier isLeading, BiConsumer<RedlockClusterEvent.Kind, String> events) {
        this.isLeading = isLeading;
        this.events = events;
        this.listeners = listeners;
    }

    int transitions() {
        return transitions.get();
    }

    /** The reason for the last loss; empty if there was none. */
    String lastLoss() {
        return lastLoss;
    }

    @Override
    public void gained(LeaderElection election) {
        listeners.changed();
        recordGain();
    }

    @Override
    public void lost(LeaderElection election, Loss loss) {
        listeners.lost();
        recordLoss(loss.toString());
    }

    @Override
    public void leaderChanged(LeaderElection election, Optional<String> leader) {
        listeners.changed();
        events.accept(RedlockClusterEvent.Kind.LEADER_CHANGED, "");
    }

    /** Records an orderly end, which the election does not report. */
    void resigned() {
        recordLoss(IN_ORDER);
    }

    /** Synchronized, so that a concurrent loss is published after the gain. */
    private synchronized void recordGain() {
        if (!leads && isLeading.getAsBoolean()) {
            leads = true;
            transitions.incrementAndGet();
            events.accept(RedlockClusterEvent.Kind.GAINED, "");
        }
    }

    private synchronized void recordLoss(String reason) {
        if (leads) {
            leads = false;
            transitions.incrementAndGet();
            lastLoss = reason;
            events.accept(RedlockClusterEvent.Kind.LOST, reason);
        }
    }
}
