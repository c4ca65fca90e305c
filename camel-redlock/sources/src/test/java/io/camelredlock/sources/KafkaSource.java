// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.KafkaBroker;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** The topic "orders" of Kafka. */
final class KafkaSource implements RestartableSource {

    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 3;

    private final KafkaBroker broker;

    KafkaSource(Path folder) throws Exception {
        broker = KafkaBroker.withDefaults(folder);
        broker.create(List.of(TOPIC), PARTITIONS);
    }

    @Override
    public Map<String, String> placeholders() {
        return Map.of("server", broker.address);
    }

    @Override
    public void send(int item) throws Exception {
        broker.send(TOPIC, item % PARTITIONS, Integer.toString(item));
    }

    @Override
    public void stop() {
        broker.stop();
    }

    @Override
    public void startAgain() {
        broker.startAgain();
    }

    @Override
    public String server() {
        return "Kafka " + release();
    }

    /** Reads the file, because the class that knows the release has moved in Kafka 4.4. */
    private static String release() {
        try (InputStream file = KafkaSource.class.getResourceAsStream("/kafka/kafka-version.properties")) {
            Properties release = new Properties();
            release.load(file);
            return release.getProperty("version");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void close() {
        broker.close();
    }
}
