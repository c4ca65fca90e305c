// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.common;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Counts and reports the waiters of one component whose thread {@code CallersThread} has freed. Thread-safe. */
final class FreedWaiters {

    /** So many waiters may leave the queue of one source. Without a limit, a fast sender would fill the heap. */
    static final int LIMIT = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(FreedWaiters.class);

    private final Map<String, Semaphore> roomBySource = new ConcurrentHashMap<>();
    private final Set<String> loggedRoutes = ConcurrentHashMap.newKeySet();

    /** Counts a waiter of the source route, and returns the action that removes it. Null at the {@link #LIMIT}. */
    @Nullable
    Runnable tryAdd(@Nullable String sourceId) {
        Semaphore room = roomBySource.computeIfAbsent(String.valueOf(sourceId), _ -> new Semaphore(LIMIT));
        return room.tryAcquire() ? room::release : null;
    }

    /** Says once for each route what to set instead.  */
    void logFirst(@Nullable Route route, Level level, String cause, String fix) {
        if (route != null && loggedRoutes.add(route.getRouteId())) {
            LOG.atLevel(level)
                    .log(
                            "A lock step of route '{}' has freed its thread, because {}. The exchange goes on in the"
                                    + " pool RedlockRoutes, without the thread-local values of its caller, and others"
                                    + " may overtake it. {}. If the route needs neither those values nor the order, set"
                                    + " synchronous=false on the step. This appears once for each route",
                            route.getRouteId(),
                            cause,
                            fix);
        }
    }
}
