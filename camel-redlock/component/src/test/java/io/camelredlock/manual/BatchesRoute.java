// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.LoggingLevel;
import org.apache.camel.builder.RouteBuilder;

/** Imports each file in batches of 100 lines, and moves it only after the last one. */
public class BatchesRoute extends RouteBuilder {

    @Override
    public void configure() {
        onException(NumberFormatException.class)
                .continued(true)
                .useOriginalMessage()
                .log(LoggingLevel.WARN, "Rejected a batch of ${file:name}: ${exception.message}")
                .to("file:{{inbox}}/rejected?fileName=${file:name}-${file:modified}"
                        + "-${exchangeProperty.CamelSplitIndex}-${hash(${body})}");

        from("master:inbox:file:{{inbox}}?move=done")
                .split(body().tokenize("\n", 100, false))
                .streaming()
                .stopOnException()
                .to("bean:importer");
    }
}
