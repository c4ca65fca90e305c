// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.proxy;

import io.camelredlock.testkit.Direction;
import io.camelredlock.testkit.internal.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The event loop that serves all connections of a proxy. It runs tasks of other threads between two selects. */
public final class ProxyLoop implements Runnable {

    private static final long SHORTEST_SELECT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ProxyFaults faults = new ProxyFaults();
    private final ProxyTraffic traffic = new ProxyTraffic();
    private final Selector selector;
    private final Queue<Order> orders = new ConcurrentLinkedQueue<>();
    private final List<ProxyConnection> connections = new ArrayList<>();
    private final int port;
    private ServerSocketChannel listener;
    private volatile InetSocketAddress target;
    private boolean closing;

    private ProxyLoop(InetSocketAddress target) throws IOException {
        this.target = target;
        this.selector = Selector.open();
        this.listener = listenAnywhere(selector);
        this.port = listener.socket().getLocalPort();
    }

    public static ProxyLoop start(String host, int port) {
        try {
            ProxyLoop loop = new ProxyLoop(new InetSocketAddress(host, port));
            Thread thread = new Thread(loop, "fault-proxy-" + loop.port() + "-to-" + port);
            thread.setDaemon(true);
            thread.start();
            return loop;
        } catch (IOException e) {
            throw new UncheckedIOException("could not start a proxy to " + host + ":" + port, e);
        }
    }

    public ProxyFaults faults() {
        return faults;
    }

    public ProxyTraffic traffic() {
        return traffic;
    }

    public void moveTo(InetSocketAddress target) {
        this.target = target;
    }

    public int port() {
        return port;
    }

    public boolean isRunning() {
        return selector.isOpen();
    }

    /** Returns the proxy's port and its target. */
    @Override
    public String toString() {
        return "proxy from port " + port + " to " + target.getHostString() + ":" + target.getPort();
    }

    /** Runs the task on the proxy's thread and waits for it. */
    public void execute(Task task) {
        try {
            order(task).join();
        } catch (CompletionException e) {
            throw new IllegalStateException(this + " could not be changed", e.getCause());
        }
    }

    /** Breaks all connections and frees the port. Any thread may call this, also repeatedly. */
    public void close() {
        try {
            order(this::stop).join();
        } catch (CompletionException e) {
            if (isRunning()) {
                throw e;
            }
        }
    }

    private CompletableFuture<Void> order(Task task) {
        Order order = new Order(task, new CompletableFuture<>());
        orders.add(order);
        selector.wakeup();
        if (!isRunning()) {
            order.refuse();
        }
        return order.done;
    }

    @Override
    public void run() {
        try {
            while (!closing) {
                round();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(this + " broke down", e);
        } finally {
            closeSelector();
        }
    }

    /** Stops listening, so that the kernel refuses new connections. */
    public void refuse() throws IOException {
        listener.close();
    }

    /** Listens again on the same port, if it does not. */
    public void listen() throws IOException {
        if (!listener.isOpen()) {
            listener = listen(selector, port);
        }
    }

    public void reset() {
        connections.forEach(connection -> connection.close(true));
    }

    public void halfClose(Direction direction) {
        connections.forEach(connection -> connection.halfClose(direction, System.nanoTime()));
    }

    private void stop() throws IOException {
        refuse();
        reset();
        closing = true;
    }

    private void round() throws IOException {
        List<Order> carriedOut = carryOutOrders();
        long waitNanos = carriedOut.isEmpty() ? advance() : 0;
        if (waitNanos >= SHORTEST_SELECT_NANOS) {
            selector.select(this::ready, waitNanos == Long.MAX_VALUE ? 0 : TimeUnit.NANOSECONDS.toMillis(waitNanos));
        } else {
            LockSupport.parkNanos(waitNanos); // a selector would sleep too long
            selector.selectNow(this::ready); // releases the channels that a task closed
        }
        forgetClosed();
        carriedOut.forEach(order -> order.done.complete(null));
    }

    private List<Order> carryOutOrders() {
        List<Order> carriedOut = new ArrayList<>();
        for (Order order = orders.poll(); order != null; order = orders.poll()) {
            try {
                order.task.run();
                carriedOut.add(order);
            } catch (IOException e) {
                order.done.completeExceptionally(e);
            }
        }
        return carriedOut;
    }

    private void forgetClosed() {
        connections.removeIf(connection -> !connection.isOpen());
        traffic.open().set(connections.size());
    }

    private long advance() {
        long wait = Long.MAX_VALUE;
        for (ProxyConnection connection : connections) {
            wait = Math.min(wait, advance(connection));
        }
        return wait;
    }

    private long advance(ProxyConnection connection) {
        try {
            return connection.isOpen() ? connection.advance(System.nanoTime()) : Long.MAX_VALUE;
        } catch (IOException broken) {
            connection.close(true); // pass the failure on to the other side
            return Long.MAX_VALUE;
        }
    }

    private void ready(SelectionKey key) {
        try {
            if (key.attachment() instanceof ProxyConnection connection) {
                read(connection, key);
            } else {
                accept();
            }
        } catch (IOException | CancelledKeyException closedMeanwhile) {
            // by an order of this round
        }
    }

    private void accept() throws IOException {
        SocketChannel client = listener.accept();
        if (client != null) {
            connections.add(new ProxyConnection(client, target, selector, faults, traffic));
            traffic.connections().incrementAndGet();
        }
    }

    private void closeSelector() {
        try (selector) {
            closing = true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Order order = orders.poll(); order != null; order = orders.poll()) {
            order.refuse(); // it was queued after the close
        }
    }

    private static void read(ProxyConnection connection, SelectionKey key) {
        try {
            connection.read(key, System.nanoTime());
        } catch (IOException broken) {
            connection.close(true);
        }
    }

    private static ServerSocketChannel listenAnywhere(Selector selector) throws IOException {
        while (true) {
            try {
                return listen(selector, Ports.free());
            } catch (BindException takenMeanwhile) {
                // by another JVM; the next port then
            }
        }
    }

    private static ServerSocketChannel listen(Selector selector, int port) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_ACCEPT);
        return channel;
    }

    /** A change that must run on the proxy's thread. */
    @FunctionalInterface
    public interface Task {
        void run() throws IOException;
    }

    private record Order(Task task, CompletableFuture<Void> done) {

        void refuse() {
            done.completeExceptionally(new IllegalStateException("it is closed"));
        }
    }
}
