// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.proxy;

import io.camelredlock.testkit.Direction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One direction of a proxied connection. Bytes are queued in order until they are due, so a delay adds latency without
 * limiting bandwidth. Only the proxy's thread uses this class.
 */
final class ProxyFlow {

    private static final int READ_BYTES = 16 * 1024;
    private static final int HEADER_BYTES = 80;
    private static final int MAX_WAITING_BYTES = 4 * 1024 * 1024;

    private final Direction direction;
    private final SocketChannel from;
    private final SocketChannel to;
    private final ProxyFaults faults;
    private final AtomicLong bytes;
    private final Queue<Piece> waiting = new ArrayDeque<>();
    private String header = "";
    private int waitingBytes;

    private boolean readToEnd;
    private boolean finished;
    private boolean blocked;

    ProxyFlow(Direction direction, SocketChannel from, SocketChannel to, ProxyFaults faults, AtomicLong bytes) {
        this.direction = direction;
        this.from = from;
        this.to = to;
        this.faults = faults;
        this.bytes = bytes;
    }

    boolean wantsToRead() {
        return !readToEnd && !faults.isCut(direction) && waitingBytes < MAX_WAITING_BYTES;
    }

    /** Returns whether the flow waits for room in the receiver's buffer. */
    boolean wantsToWrite() {
        return blocked && !faults.isCut(direction);
    }

    /** Whether the end was passed on. */
    boolean isFinished() {
        return finished;
    }

    void read(long nowNanos) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
        int count = from.read(buffer);
        if (count < 0) {
            end(nowNanos);
            return;
        }
        if (count == 0) {
            return; // another cause woke the selector
        }
        bytes.addAndGet(count);
        if (direction == Direction.REQUESTS && header.isEmpty()) {
            header = new String(buffer.array(), 0, Math.min(count, HEADER_BYTES), StandardCharsets.ISO_8859_1);
        }
        if (faults.rejects(header) || faults.resetsAt(direction)) {
            throw new IOException("injected reset");
        }
        if (!faults.loses(direction)) {
            enqueue(buffer.flip(), nowNanos);
        }
    }

    /** Queues the end of the stream after the bytes in flight. */
    void end(long nowNanos) {
        if (!readToEnd) {
            readToEnd = true;
            enqueue(ByteBuffer.allocate(0), nowNanos);
        }
    }

    /** Forwards the bytes that are due. Returns the nanoseconds until the next ones are, or {@code Long.MAX_VALUE}. */
    long write(long nowNanos) throws IOException {
        blocked = false;
        for (Piece piece = waiting.peek(); piece != null && !faults.isCut(direction); piece = waiting.peek()) {
            if (piece.dueNanos - nowNanos > 0) {
                return piece.dueNanos - nowNanos;
            }
            if (!pass(piece)) {
                blocked = true;
                return Long.MAX_VALUE;
            }
            waiting.remove();
        }
        return Long.MAX_VALUE;
    }

    private boolean pass(Piece piece) throws IOException {
        if (piece.bytes.capacity() == 0) {
            to.shutdownOutput();
            finished = true;
            return true;
        }
        waitingBytes -= to.write(piece.bytes);
        return !piece.bytes.hasRemaining();
    }

    private void enqueue(ByteBuffer piece, long nowNanos) {
        waitingBytes += piece.remaining();
        waiting.add(new Piece(piece, nowNanos + faults.delayNanos(direction)));
    }

    /** An empty buffer stands for the end of the stream. */
    private record Piece(ByteBuffer bytes, long dueNanos) {}
}
