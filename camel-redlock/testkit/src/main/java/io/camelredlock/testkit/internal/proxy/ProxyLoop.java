// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.testkit.internal.proxy;

import io.camelredlock.testkit.Direction;
import io.camelredlock.testkit.internal.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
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

    /** The loop reads nothing while it is parked, and the delay of new bytes begins only when it reads them. */
    private static final long LONGEST_PARK_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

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
        try (selector) {
            while (!closing) {
                round();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(this + " broke down", e);
        } finally {
            orders.forEach(Order::refuse);
        }
    }

    /** Stops listening, so that the kernel refuses new connections. */
    public void refuse() throws IOException {
        listener.close();
    }

    /** Undoes {@link #refuse}. */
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
            LockSupport.parkNanos(Math.min(waitNanos, LONGEST_PARK_NANOS)); // a selector would sleep too long
            selector.selectNow(this::ready); // releases the channels that a task closed
        }
        connections.removeIf(connection -> !connection.isOpen());
        traffic.open().set(connections.size());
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

    private long advance() {
        long wait = Long.MAX_VALUE;
        for (ProxyConnection connection : connections) {
            try {
                wait = connection.isOpen() ? Math.min(wait, connection.advance(System.nanoTime())) : wait;
            } catch (IOException broken) {
                connection.close(true); // pass the failure on to the other side
            }
        }
        return wait;
    }

    private void ready(SelectionKey key) {
        try {
            if (key.attachment() instanceof ProxyConnection connection) {
                connection.read(key, System.nanoTime());
            } else {
                accept();
            }
        } catch (IOException | CancelledKeyException closedMeanwhile) {
            // A task of this round closed the channel.
        }
    }

    private void accept() throws IOException {
        SocketChannel client = listener.accept();
        if (client != null) {
            connections.add(new ProxyConnection(client, target, selector, faults, traffic));
            traffic.connections().incrementAndGet();
        }
    }

    private static ServerSocketChannel listenAnywhere(Selector selector) throws IOException {
        while (true) {
            try {
                return listen(selector, Ports.free());
            } catch (BindException takenMeanwhile) {
                // Another JVM took the port; try the next.
            }
        }
    }

    private static ServerSocketChannel listen(Selector selector, int port) throws IOException {
        ServerSocketChannel channel = ServerSocketChannel.open();
        channel.bind(Ports.onLoopback(port));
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
