// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.builder.RouteBuilder;

/** Writes the report on one member per tick. */
public class ReportRoute extends RouteBuilder {

    @Override
    public void configure() {
        from("quartz:report?cron={{report.cron}}&trigger.timeZone=Europe/Berlin")
                .to("redlock:report?operation=oncePerTick&catchUp=6h")
                .to("bean:reporter");
    }
}
