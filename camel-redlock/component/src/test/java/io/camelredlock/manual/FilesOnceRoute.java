// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import io.camelredlock.component.RedlockIdempotentRepository;
import org.apache.camel.builder.RouteBuilder;

/** Processes each file once. */
public class FilesOnceRoute extends RouteBuilder {

    @Override
    public void configure() {
        bindToRegistry("once", new RedlockIdempotentRepository("inbox"));
        from("file:{{inbox}}?readLock=idempotent&idempotentRepository=#once"
                        + "&idempotentKey=${file:name}-${file:size}-${file:modified}")
                .to("bean:work");
    }
}
