// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import io.camelredlock.component.internal.routes.Endpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.Endpoint;

/** Finds the shapes of a route that defeat a lock or a leadership. Outages, ticks and keys have their own warnings. */
final class StartWarnings {

    private StartWarnings() {}

    static List<String> of(RouteOutline outline) {
        List<String> warnings = new ArrayList<>();
        if (Endpoints.isMaster(outline.route())
                && Endpoints.isOf(outline.route().getEndpoint(), "kamelet")) {
            warnings.add("has a Kamelet behind master:, but Camel runs the source of a Kamelet on every member."
                    + " Put master: into the from of the Kamelet instead");
        }
        if (sortsWithoutWaiting(outline.route().getEndpoint()) && freesThread(outline)) {
            warnings.add(
                    "sorts its files, but a lock frees the consumer's thread, so they run at once and overtake each other."
                            + " To keep the order, set synchronous=true on the consumer, or on each redlock step and RedlockPolicy");
        }
        return warnings;
    }

    private static boolean sortsWithoutWaiting(Endpoint from) {
        return Endpoints.isOf(from, "file")
                && !Boolean.TRUE.equals(Endpoints.option(from, "synchronous"))
                && Stream.of("sortBy", "sorter", "preSort")
                        .map(name -> Endpoints.option(from, name))
                        .anyMatch(value -> value != null && !value.toString().equals("false"));
    }

    /** A lock in a transaction keeps its thread, and after {@code threads} the route has given up the order itself. */
    private static boolean freesThread(RouteOutline outline) {
        return outline.root().reach(step -> !Definitions.isTransaction(step.definition, step.bean)).stream()
                .takeWhile(step -> !step.is("threads"))
                .flatMap(step -> step.locks.stream())
                .anyMatch(lock -> !lock.isSynchronous());
    }
}
