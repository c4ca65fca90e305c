// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.Message;

/** A running server, from which the route of a {@link Row} reads numbered items. */
interface Source extends AutoCloseable {

    /** Returns the values of the placeholders in the row's URI. */
    Map<String, String> placeholders();

    /** Sends an item without the help of a member. */
    void send(int item) throws Exception;

    /** Gives a member what an application brings, such as a data source. */
    default void equip(CamelContext member) throws Exception {}

    /** Returns the name and release of a server that the build chooses. Those of Debian's servers depend on the machine. */
    default String server() {
        return "";
    }

    default int itemIn(Message message) {
        return Integer.parseInt(message.getBody(String.class));
    }

    @Override
    default void close() throws Exception {}
}
