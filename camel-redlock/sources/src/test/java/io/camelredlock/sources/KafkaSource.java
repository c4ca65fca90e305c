// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.KafkaBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.AppInfoParser;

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
        return "Kafka " + AppInfoParser.getVersion();
    }

    @Override
    public void close() {
        broker.close();
    }
}
