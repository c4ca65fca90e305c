// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Lets all callers together pass each step at most twice, for a check that reports a called route once, however many
 * routes call it. Thread-safe.
 *
 * <p>A step admits the first two routes that reach it, and admits those again if they repeat their walk. One would not
 * do: in a circle, a route could shut out the only caller other than itself.
 */
final class SharedWalk {

    private final Map<OutlineStep, OutlineStep> firstCallers = new ConcurrentHashMap<>();
    private final Map<OutlineStep, OutlineStep> secondCallers = new ConcurrentHashMap<>();

    /** Returns what the route reaches through the accepted steps that admit it. */
    List<OutlineStep> from(OutlineStep route, Predicate<OutlineStep> accepted) {
        return route.reach(step -> accepted.test(step)
                && (route.equals(firstCallers.computeIfAbsent(step, _ -> route))
                        || route.equals(secondCallers.computeIfAbsent(step, _ -> route))));
    }
}
