// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.handovers;

import java.util.function.Function;
import org.apache.camel.CamelContext;
import org.apache.camel.model.RouteDefinition;

/**
 * The way from a {@link Partner} into the routes of its members. The body of each exchange is the number of an item.
 */
interface Source extends AutoCloseable {

    /**
     * Begins the route of a member.
     *
     * @param from makes a clustered route from the URI of a consumer
     */
    RouteDefinition route(CamelContext member, Function<String, RouteDefinition> from) throws Exception;

    @Override
    default void close() {}
}
