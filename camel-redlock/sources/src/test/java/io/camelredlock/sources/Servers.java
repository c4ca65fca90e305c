// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.sources;

import io.camelredlock.component.fixture.Mosquitto;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** The server of each {@link Row}. */
final class Servers {

    private static final Map<String, Server> BY_ROW = Map.ofEntries(
            server("Folder", FolderSource::new),
            server("FTP", folder -> new FtpSource(folder, "ftp")),
            server("SFTP", folder -> new FtpSource(folder, "sftp")),
            server("S3", BucketSource::new),
            server("IMAP", MailSource::new),
            server("SQL", TableSource::new),
            server("JPA", TableSource::new),
            server("JMS queue", folder -> new JmsSource(folder, jms -> jms.createQueue("orders"))),
            server("JMS topic", folder -> new JmsSource(folder, jms -> jms.createTopic("readings"))),
            server("JMS shared subscription", folder -> new JmsSource(folder, jms -> jms.createTopic("readings"))),
            server("RabbitMQ", RabbitSource::new),
            server("Kafka", KafkaSource::new),
            server("MQTT 5", folder -> new MqttSource(new Mosquitto(folder))),
            server("MQTT 3", folder -> new MqttSource(new Mosquitto(folder))),
            server("WebSocket client", folder -> new WebSocketSource()),
            server("Netty client", folder -> new LineSource()),
            server("Debezium", folder -> new TableSource(folder, "wal_level=logical")));

    private interface Server {
        Source start(Path folder) throws Exception;
    }

    private Servers() {}

    private static Map.Entry<String, Server> server(String row, Server server) {
        return Map.entry(row, server);
    }

    static Set<String> rows() {
        return BY_ROW.keySet();
    }

    static Source start(Row row, Path folder) throws Exception {
        return BY_ROW.get(row.source()).start(folder);
    }
}
