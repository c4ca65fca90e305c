// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.shop;

import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;

/** The application that the manual's Spring Boot tests start. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(NightlyReport.class)
class ShopApplication extends RouteBuilder {

    @Override
    public void configure() {
        from("master:inbox:timer:poll").log("This member polls");
    }
}
