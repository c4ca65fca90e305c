// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A TCP server that sends each item as a line to whoever is connected, and stores nothing. */
final class LineSource implements Source {

    private final ServerSocketChannel server =
            ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    private final List<SocketChannel> clients = new ArrayList<>();

    LineSource() throws IOException {
        server.configureBlocking(false);
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("server", "127.0.0.1:" + server.socket().getLocalPort());
    }

    @Override
    public synchronized void send(int item) throws IOException {
        for (SocketChannel client = server.accept(); client != null; client = server.accept()) {
            clients.add(client);
        }
        for (SocketChannel client : clients) {
            try {
                client.write(UTF_8.encode(item + "\n"));
            } catch (IOException gone) {
                client.close();
            }
        }
        clients.removeIf(client -> !client.isOpen());
    }

    @Override
    public synchronized void close() throws IOException {
        for (SocketChannel client : clients) {
            client.close();
        }
        server.close();
    }
}
