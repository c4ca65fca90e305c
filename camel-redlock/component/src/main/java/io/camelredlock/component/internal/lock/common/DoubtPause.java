// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import io.camelredlock.component.internal.exchange.hold.Doubt;
import io.camelredlock.component.internal.exchange.hold.Use;
import io.camelredlock.component.internal.exchange.outage.PausedItem;
import io.camelredlock.component.internal.support.camel.Contexts;
import io.camelredlock.component.internal.support.camel.RouteStopState;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.core.integration.LeaseWatch;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.support.ExchangeHelper;
import org.jspecify.annotations.Nullable;

/**
 * One pause of an exchange whose leases are in {@link Doubt}. {@link CallersThread} decides on which thread it waits. A
 * timer watches its limits, because the thread may have been freed. Thread-safe.
 */
final class DoubtPause {

    private final CamelEngine engine;
    private final List<Doubt> doubts;
    private final LeaseWatch leases;
    private final List<Route> routes;
    private final Optional<PausedItem> item;
    private final CompletableFuture<?> over = new CompletableFuture<>();
    private final AtomicBoolean isLimited = new AtomicBoolean();

    private DoubtPause(ComponentLocks locks, List<Use> inDoubt, Exchange exchange) {
        engine = locks.engine();
        doubts = inDoubt.stream().map(use -> use.hold().doubt()).toList();
        leases = watchOf(inDoubt);
        routes = Stream.of(ExchangeHelper.getRoute(exchange), Contexts.fromRouteOf(exchange))
                .filter(Objects::nonNull)
                .toList();
        item = locks.holdBack().pause(exchange);
    }

    /** Returns the pause for the leases of a step with these options, or for keys if they are null. */
    static Doubt.Pause of(ComponentLocks locks, @Nullable LockSettings settings) {
        return (inDoubt, exchange, keepsThread, rest) -> {
            CallersThread thread;
            DoubtPause pause;
            try {
                thread = CallersThread.ofPause(locks, settings, keepsThread, exchange);
                pause = new DoubtPause(locks, inDoubt, exchange);
            } catch (RejectedExecutionException stopped) {
                watchOf(inDoubt).endDoubt();
                return true;
            }
            // Other waiters must not take the holder for one that is out of sight.
            inDoubt.forEach(use -> use.activity().lanes.countStep(1));
            try {
                return pause.await(thread, exchange, rest);
            } finally {
                inDoubt.forEach(use -> use.activity().lanes.countStep(-1));
            }
        };
    }

    private static LeaseWatch watchOf(List<Use> uses) {
        return LeaseWatch.ofAll(uses.stream().map(use -> use.hold().lease()).toList());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Neither step can fail.
    private boolean await(CallersThread thread, Exchange exchange, Runnable rest) {
        item.ifPresent(_ -> doubts.forEach(Doubt::prolong));
        leases.endOfDoubt().thenRun(() -> over.complete(null));
        look();
        try {
            if (!thread.await(over)) {
                ExchangeResumer.resumeLater(over, thread, exchange, (_, _) -> rest.run());
                return false;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            leases.endDoubt();
        }
        return true;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The step cannot fail.
    private void look() {
        if (over.isDone()) {
            return;
        }
        if (item.filter(PausedItem::hasTimeLeft).isEmpty() && !isLimited.getAndSet(true)) {
            doubts.forEach(Doubt::beginLimit);
            over.thenRun(() -> doubts.forEach(Doubt::endLimit));
        }
        if (routes.stream().anyMatch(RouteStopState::hasTimedOut)
                || item.filter(PausedItem::mustGiveUp).isPresent()) {
            leases.endDoubt();
        }
        if (leases.isInDoubt()) {
            engine.schedule(Doubt.LOOK, this::look);
        } else {
            over.complete(null);
        }
    }
}
