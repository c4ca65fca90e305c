// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * Lets {@link ChannelSocket} wait, with a time limit, until its non-blocking channel can connect, read or write. One
 * thread waits, any thread may wake it or close the selector.
 */
public final class ChannelReadiness {

    private final Selector selector;

    /** For an operation of {@link java.nio.channels.SelectionKey}; the channel must not block. */
    ChannelReadiness(SocketChannel channel, int operation) throws IOException {
        this.selector = Selector.open();
        try {
            channel.register(selector, operation);
        } catch (ClosedChannelException closed) {
            selector.close();
            throw closed;
        }
    }

    /** Returns false after the time-out or a wake-up. */
    boolean await(long millis) throws IOException {
        try {
            return selector.select(_ -> {}, Math.max(1, millis)) > 0;
        } catch (ClosedSelectorException closed) {
            throw new IOException("closed", closed);
        }
    }

    /** Ends the present wait, or the next. */
    void wake() {
        selector.wakeup();
    }

    /** Makes all further waits fail. */
    void close() throws IOException {
        selector.close();
    }
}
