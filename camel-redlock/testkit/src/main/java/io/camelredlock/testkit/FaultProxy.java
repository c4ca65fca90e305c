// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import io.camelredlock.testkit.internal.proxy.ProxyFaults;
import io.camelredlock.testkit.internal.proxy.ProxyLoop;
import io.camelredlock.testkit.internal.server.Server;
import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * A TCP proxy that delays, cuts or breaks the connections to a node. Each proxy has one daemon thread and its own
 * loopback port. To cut off a single client, give each client its own proxies ({@link RedisNodes#links}).
 *
 * <p>A fault is in effect when the method returns. Thread-safe.
 */
public final class FaultProxy implements AutoCloseable {

    private final ProxyFaults faults;

    private final ProxyLoop loop;

    private FaultProxy(ProxyLoop loop) {
        this.loop = loop;
        this.faults = loop.faults();
    }

    /** Starts a proxy in front of this address. Nothing need listen there yet. */
    public static FaultProxy to(String host, int port) {
        return new FaultProxy(ProxyLoop.start(host, port));
    }

    /**
     * Sends new connections to another node and leaves open ones where they are, as a DNS name or a Kubernetes service
     * does.
     */
    public void moveTo(RedisNode node) {
        loop.execute(() -> loop.moveTo(new InetSocketAddress(node.host(), node.port())));
    }

    /** The host that clients connect to. */
    public String host() {
        return Server.LOOPBACK;
    }

    /** The port that clients connect to. */
    public int port() {
        return loop.port();
    }

    /** {@code host:port}. */
    public String address() {
        return host() + ":" + port();
    }

    /** Adds this latency to each direction, so twice to a round trip. Bandwidth is not limited. */
    public void delay(Duration eachWay) {
        loop.execute(() -> {
            faults.delay(Direction.REQUESTS, eachWay);
            faults.delay(Direction.REPLIES, eachWay);
        });
    }

    /** Adds latency to one direction. Bytes in flight keep their arrival time and their order. */
    public void delay(Direction direction, Duration delay) {
        loop.execute(() -> faults.delay(direction, delay));
    }

    /**
     * Holds back all traffic without closing anything. New connections succeed and stay silent. The bytes arrive after
     * {@link #heal}, as they would with TCP retransmission.
     */
    public void cut() {
        loop.execute(() -> {
            faults.cut(Direction.REQUESTS);
            faults.cut(Direction.REPLIES);
        });
    }

    /** Cuts one direction only. */
    public void cut(Direction direction) {
        loop.execute(() -> faults.cut(direction));
    }

    /** Ends all faults except delays and delivers the bytes that were held back. */
    public void heal() {
        loop.execute(() -> {
            faults.heal();
            loop.listen();
        });
    }

    /** Resets all open connections. The proxy still accepts new ones. */
    public void reset() {
        loop.execute(loop::reset);
    }

    /** Refuses new connections. Open connections continue. */
    public void refuse() {
        loop.execute(loop::refuse);
    }

    /** Closes one direction of all connections after the bytes in flight. Only the receiver notices. */
    public void halfClose(Direction direction) {
        loop.execute(() -> loop.halfClose(direction));
    }

    /** Drops the next {@code count} reads from the node. Without pipelining, each read is one reply. */
    public void dropReplies(int count) {
        loop.execute(() -> faults.dropReplies(count));
    }

    /**
     * Replaces the next {@code count} replies by a reset. The client cannot know that the node executed its command.
     */
    public void resetBeforeReply(int count) {
        loop.execute(() -> faults.resetBeforeReply(count));
    }

    /** How many connections were accepted so far. */
    public long connections() {
        return loop.traffic().connections().get();
    }

    /** How many connections are open. */
    public int openConnections() {
        return loop.traffic().open().intValue();
    }

    /** Returns the number of bytes read from clients. The proxy reads none while requests are cut. */
    public long requestBytes() {
        return loop.traffic().requestBytes().get();
    }

    /** Returns the number of bytes read from the node. The proxy reads none while replies are cut. */
    public long replyBytes() {
        return loop.traffic().replyBytes().get();
    }

    /** Breaks all connections and gives the port back. */
    @Override
    public void close() {
        loop.close();
    }

    /** Returns the proxy's port and its target. */
    @Override
    public String toString() {
        return loop.toString();
    }

    /** Ends all faults, delays too. */
    void restore() {
        if (loop.isRunning()) {
            heal();
            delay(Duration.ZERO);
        }
    }
}
