// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Addresses that refuse connections. This JVM binds their ports and never listens, so no other server can answer there. */
public final class DeadNodes {

    private static final Map<Integer, Socket> RESERVED = new ConcurrentHashMap<>();

    private DeadNodes() {}

    /** A value for {@code nodes}. The same number always gives the same address. */
    public static String dead(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(number -> "localhost:"
                        + RESERVED.computeIfAbsent(number, unused -> reserve()).getLocalPort())
                .collect(Collectors.joining(","));
    }

    private static Socket reserve() {
        try {
            Socket socket = new Socket();
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return socket;
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
    }
}
