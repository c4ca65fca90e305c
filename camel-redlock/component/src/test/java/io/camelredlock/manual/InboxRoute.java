// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import org.apache.camel.builder.RouteBuilder;

/** Imports files on the leader of "inbox". */
public class InboxRoute extends RouteBuilder {

    @Override
    public void configure() {
        from("master:inbox:file:{{inbox}}?move=done").to("bean:importer");
    }
}
