// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.leader;

import io.camelredlock.component.internal.engine.CallAwaitedAtStop;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterView;
import org.jspecify.annotations.Nullable;

/** The listener of a route from {@code redlock:}. It returns at once, and the route runs on another thread. Thread-safe. */
final class RedlockConsumerListener implements CamelClusterEventListener.Leadership {

    private final Runnable changed;
    private volatile Optional<CallAwaitedAtStop> route = Optional.empty();
    private volatile BooleanSupplier isAtEarlierEvent = () -> false;
    private volatile boolean holdsLossBack;

    RedlockConsumerListener(Runnable changed) {
        this.changed = changed;
    }

    @Override
    public void leadershipChanged(CamelClusterView view, @Nullable CamelClusterMember leader) {
        changed.run();
    }

    /** Until {@link #tellLoss}, no other event may bring the news of the loss with it. */
    void holdLossBack() {
        holdsLossBack = true;
    }

    boolean holdsLossBack() {
        return holdsLossBack;
    }

    void tellLoss() {
        holdsLossBack = false;
        changed.run();
    }

    void feeds(CallAwaitedAtStop delivery, BooleanSupplier isAtEarlierEvent) {
        this.isAtEarlierEvent = isAtEarlierEvent;
        route = Optional.of(delivery);
    }

    Optional<CallAwaitedAtStop> route() {
        return route;
    }

    /** The work of an event from before the stop may last until Camel stops its route, so that gets only a limited time. */
    Optional<CallAwaitedAtStop> routeBeforeCamelStops(BooleanSupplier isTimeUp) {
        return route.map(call -> new CallAwaitedAtStop(
                call.context(),
                call.name(),
                () -> call.hasEnded().getAsBoolean() || (isTimeUp.getAsBoolean() && isAtEarlierEvent.getAsBoolean()),
                call.thread()));
    }
}
