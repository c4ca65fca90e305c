// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.spi.UnitOfWork;
import org.jspecify.annotations.Nullable;

/**
 * Counts the entries into a reentrant lock, so that the release step of a called route does not end the lock of its
 * caller. An entry ends with its route, because a plain counter would be wrong after a failure between acquire and
 * release. Thread-safe.
 */
public final class ReentryCount {

    private final List<LockEntry> open = new ArrayList<>();

    /** The entries that the exchange has taken over, from its sender or from the step that acquired a manual lock. */
    private int inherited;

    ReentryCount(int inherited) {
        this.inherited = inherited;
    }

    synchronized void enter(LockEntry entry) {
        open.add(entry);
    }

    /**
     * Removes the latest matching entry. An exchange that has got the lock from another one has no entry of its own,
     * and removes the acquirer's.
     *
     * @return whether no entry is left
     */
    public synchronized boolean leave(LockEntry entry) {
        int own = open.lastIndexOf(entry);
        if (own < 0 && inherited > 0) {
            inherited--;
        } else if (!open.isEmpty()) {
            open.remove(Math.max(own, 0));
        }
        return count() == 0;
    }

    /**
     * Removes the latest entry of the exchange at the end of a block. It ignores the route, because parallel parts with
     * a shared unit of work see each other's route.
     *
     * @return whether no entry is left
     */
    synchronized boolean leaveBlock(String exchangeId) {
        open.stream()
                .filter(entry -> entry.exchangeId().equals(exchangeId))
                .reduce((_, newer) -> newer)
                .ifPresent(this::leave);
        return count() == 0;
    }

    /**
     * Removes all entries of a finished route.
     *
     * @return whether they were the last ones
     */
    public synchronized boolean end(LockEntry entry) {
        return open.removeIf(entry::equals) && count() == 0;
    }

    /** Removes all entries of a finished exchange, and returns whether they were the last ones. */
    public synchronized boolean endAll(String exchangeId) {
        return open.removeIf(entry -> entry.exchangeId().equals(exchangeId)) && count() == 0;
    }

    public synchronized int count() {
        return inherited + open.size();
    }

    synchronized List<LockEntry> all() {
        return List.copyOf(open);
    }

    /** One exchange in one route. */
    public record LockEntry(String exchangeId, String routeId) {

        public static LockEntry of(Exchange exchange) {
            UnitOfWork work = exchange.getUnitOfWork();
            return of(exchange, work == null ? null : work.getRoute());
        }

        public static LockEntry of(Exchange exchange, @Nullable Route route) {
            return new LockEntry(exchange.getExchangeId(), route == null ? "" : route.getRouteId());
        }
    }
}
