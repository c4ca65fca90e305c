// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A socket for Jedis and TLS on a non-blocking channel. Its reader can sleep until input arrives or another thread
 * wakes it, and so notices a hang-up at once. Writes time out like reads, and any thread can close the socket.
 *
 * <p>One thread reads or sleeps, one writes; they may be the same.
 */
@SuppressWarnings(
        "UnsynchronizedOverridesSynchronized") // The overrides use volatile fields instead of the socket's monitor.
public final class ChannelSocket extends Socket {

    private static final int STEPS = 10;

    private final SocketChannel channel;
    private volatile int timeoutMillis;
    private volatile @Nullable ChannelReadiness connecting;
    private volatile @Nullable ChannelReadiness
            idle; // separate from input: a late wake-up must not look like a time-out
    private volatile @Nullable ChannelReadiness input;
    private volatile @Nullable ChannelReadiness output;
    private volatile boolean isClosed;
    private boolean isDrained; // the reader has taken all input that it knows of

    ChannelSocket() throws IOException {
        channel = SocketChannel.open();
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    }

    void connect(InetSocketAddress target, int withinMillis) throws IOException {
        ChannelReadiness connectable = new ChannelReadiness(channel, SelectionKey.OP_CONNECT);
        connecting = connectable;
        if (!channel.connect(target) && !connectable.await(withinMillis)) {
            throw new SocketTimeoutException("no connection in time");
        }
        channel.finishConnect();
        connectable.close();
        idle = new ChannelReadiness(channel, SelectionKey.OP_READ);
        input = new ChannelReadiness(channel, SelectionKey.OP_READ);
        timeoutMillis = withinMillis;
        if (isClosed) {
            close();
        }
    }

    /** Sleeps until input arrives (true), another thread calls {@link #wake}, or the time is over. */
    boolean sleep(long nanos) throws IOException {
        isDrained = !connected(idle).await(TimeUnit.NANOSECONDS.toMillis(nanos));
        return !isDrained;
    }

    /** Ends the present sleep, or the next one. From any thread. */
    void wake() {
        ChannelReadiness present = idle;
        if (present != null) {
            present.wake();
        }
    }

    /** Reads without waiting: −1 at the end of the stream, 0 if there is nothing. */
    int readNow(ByteBuffer into) throws IOException {
        return channel.read(into);
    }

    @Override
    public InputStream getInputStream() {
        return new Input();
    }

    @Override
    public OutputStream getOutputStream() {
        return new Output();
    }

    @Override
    public int getSoTimeout() {
        return timeoutMillis;
    }

    @Override
    public void setSoTimeout(int millis) {
        timeoutMillis = millis;
    }

    @Override
    public boolean isConnected() {
        return channel.isConnected();
    }

    /** TLS asks for the port. The inherited method would open a second socket. */
    @Override
    public int getPort() {
        return channel.socket().getPort();
    }

    @Override
    public boolean isBound() {
        return isConnected();
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        channel.close();
        super.close(); // in case a TLS provider has called another inherited method that opens a socket
        for (ChannelReadiness each : new ChannelReadiness[] {connecting, idle, input, output}) {
            if (each != null) {
                each.close();
            }
        }
    }

    private static ChannelReadiness connected(@Nullable ChannelReadiness present) throws IOException {
        if (present == null) {
            throw new IOException("not connected");
        }
        return present;
    }

    private ChannelReadiness writable() throws IOException {
        ChannelReadiness present = output;
        if (present == null) {
            present = new ChannelReadiness(channel, SelectionKey.OP_WRITE);
            output = present;
        }
        return present;
    }

    private final class Input extends InputStream {

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(into, offset, length);
            int read = isDrained ? 0 : channel.read(buffer);
            while (read == 0 && length > 0) {
                boolean isReady = awaitInput();
                read = channel.read(buffer);
                if (read == 0 && !isReady) {
                    // The kernel must not deliver unsent commands later.
                    channel.setOption(StandardSocketOptions.SO_LINGER, 0);
                    throw new SocketTimeoutException("no answer in time");
                }
            }
            isDrained = read < length;
            return read;
        }

        /** Waits in steps, so that a pause of this machine uses up only one of them. */
        private boolean awaitInput() throws IOException {
            boolean isReady = false;
            for (int step = 0; step < STEPS && !isReady; step++) {
                isReady = connected(input).await(timeoutMillis / STEPS);
            }
            return isReady;
        }
    }

    private final class Output extends OutputStream {

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(from, offset, length);
            while (buffer.hasRemaining()) {
                if (channel.write(buffer) == 0 && !writable().await(timeoutMillis)) {
                    throw new SocketTimeoutException("the node accepted no data in time");
                }
            }
        }
    }
}
