// SPDX-License-Identifier: Apache-2.0
package application;

import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;

/** Processes orders, each under its lock. */
public class Application extends RouteBuilder {

    public static void main(String[] args) throws Exception {
        new Main(Application.class).run(args);
    }

    @Override
    public void configure() {
        from("timer:orders?period=200")
                .to("redlock:orders?lockName=order-${exchangeProperty.CamelTimerCounter}")
                .log("Lock taken, token ${header.CamelRedlockFencingToken}");
    }
}
