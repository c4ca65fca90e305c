// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import java.util.function.Consumer;
import org.apache.camel.Exchange;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.support.RoutePolicySupport;

/**
 * One route in the chain of a case, on one member. A shape or feature completes it, so that it leads to the next route.
 *
 * @param id the id of the route, which is unique on its member
 */
record Joint(RouteBuilder r, RouteDefinition from, String id, String next, String member, Ledger ledger) {

    /** A shape or a feature. */
    @FunctionalInterface
    interface Link extends Consumer<Joint> {}

    /** Begins a further route. Only shapes handle errors, so that they see those of the routes that they call. */
    static RouteDefinition route(RouteBuilder r, String uri, String id) {
        return r.from(uri).routeId(id).errorHandler(r.noErrorHandler());
    }

    /** The name of the lock, key or tick, in the simple language. */
    String resource() {
        return ledger.played.resource("${header." + Ledger.PART + "}");
    }

    /** Returns an endpoint that passes an exchange on as the given part. */
    String part(String part) {
        route(r, "direct:" + id + "-part" + part, id + "-part" + part)
                .setHeader(Ledger.PART, r.constant(part))
                .to(next);
        return "direct:" + id + "-part" + part;
    }

    String[] parts() {
        return ShapeCase.PARTS.stream().map(this::part).toArray(String[]::new);
    }

    /** Returns the endpoint for a copy that its original does not wait for. The ledger waits for it instead. */
    String detached(String scheme) {
        from.process(ledger::detach);
        route(r, scheme + ":" + id + "-copy", id + "-copy")
                .routePolicy(new RoutePolicySupport() {
                    @Override
                    public void onExchangeDone(Route route, Exchange exchange) {
                        ledger.rejoin(Ledger.deliveryOf(exchange));
                    }
                })
                .to(next);
        return scheme + ":" + id + "-copy";
    }
}
