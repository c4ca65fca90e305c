// SPDX-License-Identifier: Apache-2.0
package application;

import org.apache.camel.builder.RouteBuilder;

/** Processes orders on the leader, each under its lock. */
public class Orders extends RouteBuilder {

    @Override
    public void configure() {
        from("master:orders:timer:orders?period=200")
                .toD("redlock:order-${exchangeProperty.CamelTimerCounter}")
                .log("Lock taken, token ${header.CamelRedlockFencingToken}");
    }
}
