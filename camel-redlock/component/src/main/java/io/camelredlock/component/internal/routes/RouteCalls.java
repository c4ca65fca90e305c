// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.routes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.camel.Channel;
import org.apache.camel.Endpoint;
import org.apache.camel.EndpointAware;
import org.apache.camel.Navigate;
import org.apache.camel.Route;
import org.apache.camel.processor.ChoiceProcessor;
import org.apache.camel.processor.FilterProcessor;
import org.apache.camel.processor.SetHeaderProcessor;
import org.jspecify.annotations.Nullable;

/**
 * Finds the endpoints that the exchanges of a route reach, also through {@code direct:}. It walks the steps of each route
 * once, and keeps the result for as long as the route exists. Not thread-safe.
 */
public final class RouteCalls {

    /**
     * The way to an endpoint.
     *
     * @param mayFilter whether some exchanges may not get there
     * @param setsTime whether a step on the way sets the header that names a tick
     */
    public record Path(boolean mayFilter, boolean setsTime) {}

    private enum Sign {
        FILTER,
        SETS_TIME
    }

    /** The endpoints and signs of each route, in their order. */
    private final Map<Route, List<Object>> outlines = new HashMap<>();

    private final Map<String, List<Route>> direct = new HashMap<>();

    /** Walks the routes that are new, and forgets those that are gone. */
    public void update(List<Route> routes) {
        outlines.keySet().retainAll(new HashSet<>(routes));
        direct.clear();
        for (Route route : routes) {
            outlines.computeIfAbsent(route, added -> outline(added.navigate(), new ArrayList<>()));
            if (Endpoints.isOf(route.getEndpoint(), "direct")) {
                direct.computeIfAbsent(route.getEndpoint().getEndpointBaseUri(), uri -> new ArrayList<>())
                        .add(route);
            }
        }
    }

    private static List<Object> outline(@Nullable Object step, List<Object> found) {
        if (step instanceof FilterProcessor || step instanceof ChoiceProcessor) {
            found.add(Sign.FILTER);
        }
        if (step instanceof EndpointAware sender && sender.getEndpoint() != null) {
            found.add(Endpoints.withoutInterceptors(sender.getEndpoint()));
        } else if (step instanceof SetHeaderProcessor set && TickSource.HEADER.equals(set.getHeaderName())) {
            found.add(Sign.SETS_TIME);
        } else if (step instanceof Channel channel) {
            outline(channel.getNextProcessor(), found);
        } else if (step instanceof Navigate<?> parent && parent.hasNext()) {
            parent.next().forEach(child -> outline(child, found));
        }
        return found;
    }

    /** Returns the endpoints that stand in any route. */
    public Stream<Endpoint> all() {
        return outlines.values().stream()
                .flatMap(List::stream)
                .filter(Endpoint.class::isInstance)
                .map(Endpoint.class::cast);
    }

    /** Returns the first way to each endpoint that the route reaches. */
    public Map<Endpoint, Path> from(Route route) {
        Map<Endpoint, Path> paths = new LinkedHashMap<>();
        Set<Route> seen = new HashSet<>(Set.of(route));
        Set<Sign> signs = EnumSet.noneOf(Sign.class);
        Deque<Object> ahead = new ArrayDeque<>(outlines.getOrDefault(route, List.of()));
        while (!ahead.isEmpty()) {
            Object next = ahead.pop();
            if (next instanceof Endpoint endpoint) {
                paths.putIfAbsent(endpoint, new Path(signs.contains(Sign.FILTER), signs.contains(Sign.SETS_TIME)));
                direct.getOrDefault(endpoint.getEndpointBaseUri(), List.of()).stream()
                        .filter(seen::add)
                        .forEach(called -> new ArrayDeque<>(outlines.getOrDefault(called, List.of()))
                                .descendingIterator()
                                .forEachRemaining(ahead::push));
            } else {
                signs.add((Sign) next);
            }
        }
        return paths;
    }
}
