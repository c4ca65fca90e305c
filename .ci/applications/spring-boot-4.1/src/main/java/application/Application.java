// SPDX-License-Identifier: Apache-2.0
package application;

import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Processes orders, each under its lock. */
@SpringBootApplication
public class Application extends RouteBuilder {

    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Override
    public void configure() {
        from("timer:orders?period=200")
                .to("redlock:orders?lockName=order-${exchangeProperty.CamelTimerCounter}")
                .log("Lock taken, token ${header.CamelRedlockFencingToken}");
    }
}
