// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.internal.support.routes.FindingId;
import io.camelredlock.component.internal.support.routes.Risk;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.camel.Route;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the risks of one route for {@link RouteFindings}, and notes which are acknowledged or have been logged. So a
 * route can be checked again without repeating its warnings. Thread-safe.
 */
final class CheckedRoute {

    final Route route;

    private final Acknowledgements acknowledgements;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isAdded = new AtomicBoolean();
    private final AtomicBoolean hasReadProperty = new AtomicBoolean();
    private volatile @Nullable Set<FindingId> acknowledged;

    /** Replaced as a whole, so that a check which began before a change cannot store its outdated result. */
    private volatile AtomicReference<@Nullable List<Risk>> risks = new AtomicReference<>();

    CheckedRoute(Route route, Acknowledgements acknowledgements) {
        this.route = route;
        this.acknowledgements = acknowledgements;
    }

    /** Returns what the checks of this route have found, and runs them first if that is not known. */
    List<Risk> risks(Function<CheckedRoute, List<Risk>> checks) {
        AtomicReference<@Nullable List<Risk>> present = risks;
        List<Risk> found = present.get();
        if (found == null) {
            if (!hasReadProperty.getAndSet(true)) {
                acknowledgements.warnOfUnknownIds(route.getRouteId());
            }
            found = checks.apply(this);
            present.set(found);
        }
        return found;
    }

    /** Notes that Camel has added the route. False if it has done so before. */
    boolean markAdded() {
        return !isAdded.getAndSet(true);
    }

    boolean isAdded() {
        return isAdded.get();
    }

    void forgetRisks() {
        risks = new AtomicReference<>();
    }

    Set<FindingId> acknowledged() {
        Set<FindingId> ids = acknowledged;
        if (ids == null) {
            ids = acknowledgements.of(route.getRouteId());
            acknowledged = ids;
        }
        return ids;
    }

    /** Notes that the risk gets its line in the log. False if it has had one, or is acknowledged. */
    boolean takeLine(Risk risk) {
        return !acknowledged().contains(risk.id()) && logged.add(keyOf(risk));
    }

    /** Risks with the same key are one finding. */
    String keyOf(Risk risk) {
        return route.getRouteId() + "\n" + risk.id() + "\n" + (risk.other() == null ? risk : "");
    }

    RouteFinding findingOf(Risk risk) {
        String id = route.getRouteId();
        return new RouteFinding(risk.id().toString(), id, "Route '" + id + "' " + risk.harm() + ".", risk.cure() + ".");
    }
}
