// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.ServerWebSocket;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A WebSocket server that sends each item to whoever is connected, and stores nothing. */
final class WebSocketSource implements Source {

    private final Vertx vertx = Vertx.vertx();
    private final Set<ServerWebSocket> clients = ConcurrentHashMap.newKeySet();
    private final HttpServer server =
            await(vertx.createHttpServer().webSocketHandler(clients::add).listen(0, "127.0.0.1"));

    @Override
    public Map<String, String> placeholders() {
        return Map.of("server", "127.0.0.1:" + server.actualPort());
    }

    @Override
    public void send(int item) {
        clients.removeIf(ServerWebSocket::isClosed);
        clients.forEach(client -> client.writeTextMessage(Integer.toString(item)));
    }

    @Override
    public void close() {
        await(vertx.close());
    }

    private static <T> T await(Future<T> result) {
        return result.toCompletionStage().toCompletableFuture().join();
    }
}
