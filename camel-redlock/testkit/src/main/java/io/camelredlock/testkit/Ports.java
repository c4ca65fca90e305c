// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Free ports of the loopback address, below the range from which the system takes the ports of outgoing connections. From that
 * range a client that keeps trying a dead node could be given the very port it calls, connect to itself, and keep the node from
 * coming back.
 */
final class Ports {

    private static final int LOWEST = 20_000;
    private static final int TRIES = 1_000;

    /** A prime, so that any stride visits all ports before this JVM is offered one of them again. */
    private static final int COUNT = 11_987;

    private static final int STRIDE = ThreadLocalRandom.current().nextInt(1, COUNT);
    private static final AtomicInteger OFFSET =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** A port that was free a moment ago; whoever binds it must be ready to try another one. */
    static int free() {
        for (int i = 0; i < TRIES; i++) {
            int port = LOWEST + OFFSET.updateAndGet(last -> (last + STRIDE) % COUNT);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port found between " + LOWEST + " and " + (LOWEST + COUNT));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
