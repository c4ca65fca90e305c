// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.cluster.leader;

import io.camelredlock.component.internal.support.engine.CallAwaitedAtStop;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterView;
import org.jspecify.annotations.Nullable;

/**
 * Wakes a {@code RedlockConsumer} when the leadership changes, and lets a stop wait for that consumer's route. It
 * returns at once, and the route runs on another thread. Thread-safe.
 */
public final class RedlockConsumerListener implements CamelClusterEventListener.Leadership {

    private final Runnable changed;
    private volatile Optional<CallAwaitedAtStop> route = Optional.empty();
    private volatile BooleanSupplier isAtEarlierEvent = () -> false;
    private volatile boolean holdsLossBack;

    public RedlockConsumerListener(Runnable changed) {
        this.changed = changed;
    }

    @Override
    public void leadershipChanged(CamelClusterView view, @Nullable CamelClusterMember leader) {
        changed.run();
    }

    /**
     * Keeps all events from the route until {@link #tellLoss}, because any of them would bring the news of the loss
     * with it.
     */
    void holdLossBack() {
        holdsLossBack = true;
    }

    public boolean holdsLossBack() {
        return holdsLossBack;
    }

    void tellLoss() {
        holdsLossBack = false;
        changed.run();
    }

    public void feeds(CallAwaitedAtStop delivery, BooleanSupplier isAtEarlierEvent) {
        this.isAtEarlierEvent = isAtEarlierEvent;
        route = Optional.of(delivery);
    }

    Optional<CallAwaitedAtStop> route() {
        return route;
    }

    /**
     * Returns the route's delivery as a call that the stop waits for before Camel stops the routes. An event from
     * before the stop gets only a limited time, because its work may last until Camel stops its route.
     */
    Optional<CallAwaitedAtStop> routeBeforeCamelStops(BooleanSupplier isTimeUp) {
        return route.map(call -> new CallAwaitedAtStop(
                call.context(),
                call.name(),
                () -> call.hasEnded().getAsBoolean() || (isTimeUp.getAsBoolean() && isAtEarlierEvent.getAsBoolean()),
                call.thread()));
    }
}
