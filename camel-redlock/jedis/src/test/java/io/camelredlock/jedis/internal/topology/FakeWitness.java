// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.SafeEncoder;

/** A Sentinel or cluster node with scripted replies, for states that real servers reach only by accident. */
final class FakeWitness implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger commands = new AtomicInteger();
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private volatile Supplier<Function<String, Object>> scripts = () -> subcommand -> "";

    FakeWitness() throws IOException {
        threads.execute(this::serve);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Sets the reply to each subcommand, a text or a list, and drops the connection as a restart would. */
    void restart(Function<String, Object> replies) throws IOException {
        route(() -> replies);
        disconnect();
    }

    /** Chooses the replies for each new connection and keeps the open ones, as a service address does. */
    void route(Supplier<Function<String, Object>> newScripts) {
        scripts = newScripts;
    }

    /** Waits for so many commands that the client must have counted a whole new answer. */
    void awaitPolls() {
        int before = commands.get();
        Members.patiently().until(() -> commands.get() > before + 10);
    }

    @SuppressWarnings("deprecation") // Jedis 6 lacks the newer overload of Protocol.read.
    private void serve() {
        try (Socket socket = listener.accept()) {
            clients.add(socket);
            Function<String, Object> script = scripts.get();
            threads.execute(this::serve);
            socket.setTcpNoDelay(true);
            RedisInputStream requests = new RedisInputStream(socket.getInputStream());
            while (true) {
                List<?> command = (List<?>) SafeEncoder.encodeObject(Protocol.read(requests));
                commands.incrementAndGet();
                socket.getOutputStream()
                        .write(SafeEncoder.encode(
                                encode(script.apply(command.get(1).toString()))));
            }
        } catch (IOException | JedisConnectionException | RejectedExecutionException ignored) {
            // The client or the test has closed the connection.
        }
    }

    private void disconnect() throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }

    private static String encode(Object reply) {
        return reply instanceof List<?> list
                ? list.stream().map(FakeWitness::encode).collect(Collectors.joining("", "*" + list.size() + "\r\n", ""))
                : "$" + reply.toString().length() + "\r\n" + reply + "\r\n";
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        listener.close();
        disconnect();
    }
}
