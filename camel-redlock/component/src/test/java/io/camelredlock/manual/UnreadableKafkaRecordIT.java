// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Kafka route of src-docs/reference/sources.md meets a record that its deserializer refuses. */
@Tag("slow")
@Tag("scenario")
@Tag("camel-contract")
public final class UnreadableKafkaRecordIT {

    private static final int PARTITIONS = 3;
    private static final AtomicInteger REFUSALS = new AtomicInteger();

    private final Journal journal = new Journal();

    /** Refuses the record "bad". Kafka creates it by its name. */
    public static final class Strict implements Deserializer<String> {

        @Override
        public String deserialize(String topic, byte[] data) {
            String text = new String(data, StandardCharsets.UTF_8);
            if (text.equals("bad")) {
                REFUSALS.incrementAndGet();
                throw new SerializationException("thrown by the test");
            }
            return text;
        }
    }

    @Test
    void noGoodRecordIsSkippedOrRepeated(@TempDir Path folder) throws Exception {
        try (KafkaBroker kafka = new KafkaBroker(folder);
                RedisNodes nodes = RedisNodes.start(1);
                TestMember member = TestMember.of(nodes, "a")) {
            kafka.create(List.of("orders"), PARTITIONS);
            member.context.getPropertiesComponent().addInitialProperty("server", kafka.address);
            member.route(TestRoutes.of(r -> r.from(printedUri() + "&valueDeserializer=" + Strict.class.getName())
                            .process(record -> journal.write(record.getMessage().getBody(String.class)))))
                    .start();
            send(kafka, 0, 15);
            await().until(() -> kafka.committed("billing") == 15);

            kafka.send("orders", 0, "bad");
            await().until(() -> REFUSALS.get() > 0);
            send(kafka, 15, 21);
            await().until(() -> REFUSALS.get() > 3 || journal.has("20"));

            assertThat(journal.entries()).doesNotHaveDuplicates();
            assertThat(kafka.committed("billing")).isEqualTo(journal.entries().size());
        }
    }

    private static void send(KafkaBroker kafka, int first, int end) throws Exception {
        for (int record = first; record < end; record++) {
            kafka.send("orders", record % PARTITIONS, String.valueOf(record));
        }
    }

    private static String printedUri() {
        return Repository.read(Repository.ROOT.resolve("src-docs/reference/sources.md"))
                .lines()
                .filter(line -> line.startsWith("master:orders:kafka:"))
                .findFirst()
                .orElseThrow();
    }
}
