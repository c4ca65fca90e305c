// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A route of the leader whose consumer gets nothing from its source. The {@link NamespaceReport} lists it, so that
 * operators see why a namespace has a leader and yet does no work.
 *
 * @param since when this member saw the first sign, in its present term
 * @param error the latest sign, without secrets
 */
public record FailingRoute(String route, Instant since, String error) {

    public FailingRoute {
        since = since.truncatedTo(ChronoUnit.MILLIS);
    }

    Map<String, Object> asMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("route", route);
        map.put("since", since.toString());
        map.put("error", error);
        return map;
    }

    @Override
    public String toString() {
        return "route " + SafeText.line(route) + " has been failing since " + since + ": " + error;
    }
}
