// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.monitor;

import io.camelredlock.core.LeaseReport;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A snapshot of one lock that this member holds, for operators.
 *
 * @param grant identifies this acquisition; freeing the lock needs it
 * @param fencingToken 0 if the lock has none
 * @param route empty if Java code took the lock
 * @param waiters the callers of this member that wait for the lock
 */
public record LockReport(String name, String grant, long ageMillis, long fencingToken, String route, int waiters) {

    static LockReport of(LeaseReport lease, int resource, LockRoutes routes) {
        String name = lease.resources().get(resource).name();
        return new LockReport(
                name,
                lease.grant(),
                lease.age().toMillis(),
                lease.fencingTokens().isEmpty() ? 0 : lease.fencingTokens().get(resource),
                routes.routeOf(name).orElse(""),
                lease.waiters());
    }

    Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("name", name);
        map.put("grant", grant);
        map.put("ageMillis", ageMillis);
        map.put("fencingToken", fencingToken);
        map.put("route", route);
        map.put("waiters", waiters);
        return map;
    }

    @Override
    public String toString() {
        return "lock " + SafeText.quoted(name) + ": held for " + ageMillis + " ms"
                + (route.isEmpty() ? "" : " by route " + SafeText.quoted(route))
                + ", grant " + grant + ", fencing token " + fencingToken + ", waiters " + waiters;
    }
}
