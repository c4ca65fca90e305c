// SPDX-License-Identifier: Apache-2.0
package application;

import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;

/**
 * Reads each tenant's folder again and again, and processes each file once under a lock. The profile "tenants" lists
 * the tenants.
 */
public class Tenants extends RouteBuilder {

    @Override
    public void configure() {
        routeTemplate("tenant")
                .templateParameter("partition")
                .from("master:tenant-{{partition}}:file:{{inbox}}/{{partition}}?noop=true&idempotent=false")
                .setBody(simple("{{partition}}/${file:name}"))
                .idempotentConsumer(body())
                .idempotentRepository("orders")
                .skipDuplicate(false)
                .choice()
                .when(exchangeProperty(Exchange.DUPLICATE_MESSAGE))
                .log("Skipping ${body}")
                .otherwise()
                .to("redlock:stock")
                .log("Lock taken, token ${header.CamelRedlockFencingToken}, for ${body}");
    }
}
