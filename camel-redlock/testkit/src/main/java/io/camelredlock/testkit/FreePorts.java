// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.internal.server.Ports;

/** Finds ports for the other servers of a test, such as a proxy or a broker. Thread-safe. */
public final class FreePorts {

    private FreePorts() {}

    /**
     * Returns a port that is free on 127.0.0.1. Unlike a port from {@code new ServerSocket(0)}, it does not go to the
     * next caller or to an outgoing connection before your server has bound it.
     */
    public static int next() {
        return Ports.free();
    }
}
