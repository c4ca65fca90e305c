// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockLeadershipPolicy;
import org.apache.camel.Processor;
import org.apache.camel.builder.RouteBuilder;

/**
 * Runs only on the leader of the namespace {@code orders}. The policy gives each exchange the leader's fencing token.
 */
final class OrdersRoute extends RouteBuilder {

    private final Processor append;

    OrdersRoute(Processor append) {
        this.append = append;
    }

    @Override
    public void configure() {
        from("master:orders:timer:tick?period=50&delay=0")
                .routePolicy(new RedlockLeadershipPolicy())
                .process(append);
    }
}
