// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.builder.RouteBuilder;

/** Imports rows on the leader of "orders". */
public class OrdersTableRoute extends RouteBuilder {

    @Override
    public void configure() {
        from("master:orders:sql:select * from orders where not done"
                        + "?onConsume=update orders set done = true where id = :#id")
                .to("bean:importer");
    }
}
