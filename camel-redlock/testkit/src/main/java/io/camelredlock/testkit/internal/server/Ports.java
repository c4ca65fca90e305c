// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds free loopback ports below the ephemeral range. In that range a client that keeps retrying a dead node could be
 * assigned the node's port, connect to itself and block the node's restart.
 */
public final class Ports {

    private static final int LOWEST = 20_000;
    private static final int TRIES = 1_000;

    /** A prime, so that any stride visits all ports before this JVM is offered one of them again. */
    private static final int COUNT = 11_987;

    private static final int STRIDE = ThreadLocalRandom.current().nextInt(1, COUNT);
    private static final AtomicInteger OFFSET =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** Returns a port that was free a moment ago. Binding it can still fail. */
    public static int free() {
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
