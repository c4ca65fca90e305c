// SPDX-License-Identifier: Apache-2.0
package application;

import org.apache.camel.builder.RouteBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Runs a poller and a nightly job, each on one member. */
@SpringBootApplication
public class Application extends RouteBuilder {

    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Override
    public void configure() {
        // Only the leader of "inbox" polls the folder.
        from("master:inbox:file:{{inbox}}?move=done").log("Importing ${file:name}");

        // All members fire at night, and one of them does the work.
        from("quartz:report?cron={{report.cron}}&trigger.timeZone=Europe/Berlin")
                .to("redlock:report?operation=oncePerTick&catchUp=6h")
                .log("Writing the report");
    }
}
