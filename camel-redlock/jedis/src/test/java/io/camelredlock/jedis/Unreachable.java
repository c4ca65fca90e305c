// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Addresses that lead nowhere, and so cannot reach a service that is not part of the test. */
final class Unreachable {

    /** The label is too long for DNS, so the resolver fails without sending a query. */
    static final String UNRESOLVABLE = "x".repeat(64) + ".invalid:6379";

    private static final List<Socket> RESERVED = new CopyOnWriteArrayList<>();

    private Unreachable() {}

    /** Reserves a loopback port for the life of this JVM without listening on it. */
    static String port() {
        try {
            Socket socket = new Socket();
            RESERVED.add(socket);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return Integer.toString(socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String address() {
        return "127.0.0.1:" + port();
    }
}
