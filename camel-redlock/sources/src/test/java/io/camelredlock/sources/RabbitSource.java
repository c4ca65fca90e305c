// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The queue "orders" of RabbitMQ. */
final class RabbitSource implements RestartableSource {

    private static final String QUEUE = "orders";

    private final RabbitBroker broker;

    RabbitSource(Path folder) throws Exception {
        broker = new RabbitBroker(folder);
        broker.create(QUEUE);
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("port", Integer.toString(broker.port()));
    }

    @Override
    public void send(int item) throws IOException, InterruptedException {
        broker.send(QUEUE, Integer.toString(item));
    }

    @Override
    public void stop() {
        broker.kill();
    }

    @Override
    public void startAgain() throws Exception {
        broker.start();
    }

    @Override
    public void close() {
        broker.close();
    }
}
