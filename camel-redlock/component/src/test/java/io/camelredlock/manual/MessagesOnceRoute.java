// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import io.camelredlock.component.RedlockIdempotentRepository;
import org.apache.camel.builder.RouteBuilder;

/** Processes each order once. */
public class MessagesOnceRoute extends RouteBuilder {

    @Override
    public void configure() {
        RedlockIdempotentRepository once = new RedlockIdempotentRepository("orders");
        from("{{orders}}").idempotentConsumer(header("orderId"), once).to("bean:work");
    }
}
