// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.RedisInputStream;
import redis.clients.jedis.util.SafeEncoder;

/** A Sentinel or cluster node with scripted replies, for states that real servers reach only by accident. */
@SuppressWarnings("FutureReturnValueIgnored") // The tasks end by an exception when their sockets close.
final class FakeWitness implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final AtomicInteger commands = new AtomicInteger();
    private volatile Socket client = new Socket();
    private volatile Function<String, Object> replies = subcommand -> "";

    FakeWitness() throws IOException {
        thread.submit(this::serve);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /** Sets the reply to each subcommand, a text or a list, and drops the connection as a restart would. */
    void restart(Function<String, Object> newReplies) throws IOException {
        replies = newReplies;
        client.close();
    }

    /** Waits for so many commands that the client must have counted a whole new answer. */
    void awaitPolls() {
        int before = commands.get();
        Members.patiently().until(() -> commands.get() > before + 10);
    }

    private boolean serve() throws IOException {
        client = listener.accept();
        try (Socket socket = client) {
            socket.setTcpNoDelay(true);
            Function<String, Object> script = replies;
            RedisInputStream requests = new RedisInputStream(socket.getInputStream());
            while (true) {
                List<?> command = (List<?>) SafeEncoder.encodeObject(Protocol.read(requests));
                commands.incrementAndGet();
                socket.getOutputStream()
                        .write(SafeEncoder.encode(
                                encode(script.apply(command.get(1).toString()))));
            }
        } finally {
            thread.submit(this::serve);
        }
    }

    private static String encode(Object reply) {
        return reply instanceof List<?> list
                ? list.stream().map(FakeWitness::encode).collect(Collectors.joining("", "*" + list.size() + "\r\n", ""))
                : "$" + reply.toString().length() + "\r\n" + reply + "\r\n";
    }

    @Override
    public void close() throws IOException {
        thread.shutdownNow();
        listener.close();
        client.close();
    }
}
