// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.examples.failover;

import io.camelredlock.component.RedlockLeadershipPolicy;
import java.nio.file.Path;
import org.apache.camel.builder.RouteBuilder;

/**
 * Polls a folder on the leader of {@code orders}. Without the two options, Camel would take a lost folder for an empty
 * one.
 */
final class InboxRoute extends RouteBuilder {

    private final Path inbox;

    InboxRoute(Path inbox) {
        this.inbox = inbox;
    }

    @Override
    public void configure() {
        from("master:orders:file:" + inbox + "?autoCreate=false&directoryMustExist=true")
                .routeId("inbox")
                .routePolicy(new RedlockLeadershipPolicy())
                .log("Received ${file:name}");
    }
}
