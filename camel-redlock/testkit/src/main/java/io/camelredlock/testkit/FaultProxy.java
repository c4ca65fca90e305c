// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit;

import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * A TCP proxy in front of a node that makes the network between them bad: slow, cut, broken. Each proxy has one daemon thread and
 * listens on a port of its own on the loopback address; give every client its own proxy to cut off one of them
 * ({@link RedisNodes#links}).
 *
 * <p>A fault holds when the method returns. Safe for use by several threads.
 */
public final class FaultProxy implements AutoCloseable {

    private final ProxyFaults faults;
    private final ProxyTraffic traffic;
    private final ProxyLoop loop;

    private FaultProxy(ProxyLoop loop) {
        this.loop = loop;
        this.faults = loop.faults();
        this.traffic = loop.traffic();
    }

    /** Starts a proxy in front of this address. Nothing need listen there yet. */
    public static FaultProxy to(String host, int port) {
        return new FaultProxy(ProxyLoop.start(host, port));
    }

    /** Sends new connections to another node and leaves open ones where they are, as a DNS name or a Kubernetes service does. */
    public void moveTo(RedisNode node) {
        loop.execute(() -> loop.moveTo(new InetSocketAddress(node.host(), node.port())));
    }

    /** The host that clients connect to. */
    public String host() {
        return "127.0.0.1";
    }

    /** The port that clients connect to. */
    public int port() {
        return loop.port();
    }

    /** {@code host:port}. */
    public String address() {
        return host() + ":" + port();
    }

    /** Delays each way, so that a round trip takes twice as long. Latency only: what is sent together arrives together. */
    public void delay(Duration eachWay) {
        loop.execute(() -> {
            faults.delay(Direction.REQUESTS, eachWay);
            faults.delay(Direction.REPLIES, eachWay);
        });
    }

    /** Delays one way. Bytes on their way keep their time and their order. */
    public void delay(Direction direction, Duration delay) {
        loop.execute(() -> faults.delay(direction, delay));
    }

    /**
     * A broken cable: nothing passes any more, nothing is closed, new connections succeed and stay silent. What is sent meanwhile
     * arrives after {@link #heal}, as TCP would have it.
     */
    public void cut() {
        loop.execute(() -> {
            faults.cut(Direction.REQUESTS);
            faults.cut(Direction.REPLIES);
        });
    }

    /** A half-open link: one way is cut, the other works. */
    public void cut(Direction direction) {
        loop.execute(() -> faults.cut(direction));
    }

    /** Ends all faults but the delays; what was held up goes on. */
    public void heal() {
        loop.execute(() -> {
            faults.heal();
            loop.listen();
        });
    }

    /** Breaks all connections with a reset; new ones are welcome. */
    public void reset() {
        loop.execute(loop::reset);
    }

    /** Refuses new connections, as a host without the service does; those that are open go on. */
    public void refuse() {
        loop.execute(loop::refuse);
    }

    /** Closes one way of all connections behind what is on its way; the receiver sees the end, the sender notices nothing. */
    public void halfClose(Direction direction) {
        loop.execute(() -> loop.halfClose(direction));
    }

    /** Swallows what the node sends the next so many times. With one command at a time, these are replies. */
    public void dropReplies(int count) {
        loop.execute(() -> faults.dropReplies(count));
    }

    /** Breaks the connection in place of a reply, the next so many times: the node did what was asked, the client cannot know. */
    public void resetBeforeReply(int count) {
        loop.execute(() -> faults.resetBeforeReply(count));
    }

    /** How many connections were accepted so far. */
    public long connections() {
        return traffic.connections().get();
    }

    /** How many connections are open. */
    public int openConnections() {
        return traffic.open().intValue();
    }

    /** How many bytes clients have sent so far, those that wait not counted while requests are cut. */
    public long requestBytes() {
        return traffic.requestBytes().get();
    }

    /** How many bytes the node has sent so far, those that wait not counted while replies are cut. */
    public long replyBytes() {
        return traffic.replyBytes().get();
    }

    /** Breaks all connections and gives the port back. */
    @Override
    public void close() {
        loop.close();
    }

    /** Where from and where to. */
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
