// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import java.util.Map;

/** A running server, from which the route of a {@link Row} reads numbered items. */
interface Source extends AutoCloseable {

    /**
     * Returns the values of the placeholders in the row's URI, and the {@code port} if a {@link Platform} must make a
     * client.
     */
    Map<String, String> placeholders();

    /** Sends an item without the help of a member. */
    void send(int item) throws Exception;

    /**
     * Returns the name and release of a server that Maven chooses. Those of installed servers depend on the machine.
     */
    default String server() {
        return "";
    }

    @Override
    default void close() throws Exception {}
}
