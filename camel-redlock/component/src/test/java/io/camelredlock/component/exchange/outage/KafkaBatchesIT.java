// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.Processor;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.component.kafka.consumer.DefaultKafkaManualCommit;
import org.apache.camel.component.kafka.consumer.KafkaManualCommit;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A term or a lock ends amid a batch of Kafka records. With auto-commit, Camel would commit the batch if it failed. */
@Tag("slow")
@Tag("scenario")
@Execution(ExecutionMode.CONCURRENT)
class KafkaBatchesIT {

    private static final List<String> RECORDS =
            IntStream.range(0, 10).mapToObj(String::valueOf).toList();

    private static KafkaBroker kafka;

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a");
    private final Journal saved = new Journal();
    private final CompletableFuture<Exchange> firstBatch = new CompletableFuture<>();
    private final CompletableFuture<?> leaseEnded = new CompletableFuture<>();

    /** Holds the first batch up until its lease has ended. */
    private final Processor slow = batch -> {
        firstBatch.complete(batch);
        leaseEnded.join();
    };

    private final Processor save = batch -> {
        for (Object record : batch.getMessage().getBody(List.class)) {
            saved.write(((Exchange) record).getMessage().getBody(String.class));
        }
    };

    @BeforeAll
    static void startKafka(@TempDir Path folder) throws Exception {
        kafka = new KafkaBroker(folder);
    }

    @AfterAll
    static void stopKafka() {
        kafka.close();
    }

    @AfterEach
    void stop() {
        leaseEnded.complete(null);
        member.close();
        nodes.close();
    }

    @Test
    void withAutoCommitAFormerLeaderFinishesItsBatch() throws Exception {
        String uri = "master:n:" + topic("finished");
        member.addService()
                .route(TestRoutes.of(r -> r.from(uri).process(slow).process(save)))
                .start();

        hangUntil(() -> member.peek("n").fencingToken().isEmpty());

        assertThatAllAreSavedAndCommitted("finished");
    }

    @Test
    void theAdviceReturnsTheBatchOfAFormerLeader() throws Exception {
        String uri = "master:n:" + topic("returned") + "&" + KafkaBroker.ROUTE_COMMITS;
        member.addService()
                .route(TestRoutes.of(
                        r -> r.from(uri).process(slow).process(save).process(KafkaBatchesIT::commitBatch)))
                .start();

        hangUntil(() -> member.peek("n").fencingToken().isEmpty());

        assertThatAllAreSavedAndCommitted("returned");
    }

    @Test
    void theAdviceReturnsABatchThatLosesItsLock() throws Exception {
        String uri = topic("locked") + "&" + KafkaBroker.ROUTE_COMMITS;
        member.addService()
                .route(TestRoutes.of(r -> r.from(uri)
                        .to("redlock:stock")
                        .process(slow)
                        .process(save)
                        .process(KafkaBatchesIT::commitBatch)))
                .start();

        hangUntil(() -> !firstBatch
                .join()
                .getProperty(RedlockConstants.LEASE, Lease.class)
                .isValid());

        assertThatAllAreSavedAndCommitted("locked");
        assertThat(saved.entries()).doesNotHaveDuplicates();
    }

    static void commitBatch(Exchange batch) {
        Map<TopicPartition, KafkaManualCommit> last = new HashMap<>();
        for (Object each : batch.getMessage().getBody(List.class)) {
            Message record = ((Exchange) each).getMessage();
            var commit = record.getHeader(KafkaConstants.MANUAL_COMMIT, DefaultKafkaManualCommit.class);
            last.put(commit.getPartition(), commit);
        }
        last.values().forEach(KafkaManualCommit::commit);
    }

    /** No partition is a multiple of a batch, so one batch has records of both. */
    private static String topic(String name) throws Exception {
        kafka.create(List.of(name), 2);
        for (String record : RECORDS) {
            kafka.send(name, RECORDS.indexOf(record) < 3 ? 0 : 1, record);
        }
        return "kafka:%s?groupId=%s&brokers=%s&autoOffsetReset=earliest&breakOnFirstError=true&batching=true&maxPollRecords=5&pollTimeoutMs=500"
                .formatted(name, name, kafka.address);
    }

    private void hangUntil(Callable<Boolean> hasEnded) {
        assertThat(firstBatch).succeedsWithin(PATIENCE);
        nodes.get(0).freeze();
        await().until(hasEnded);
        leaseEnded.complete(null);
        nodes.get(0).thaw();
    }

    private void assertThatAllAreSavedAndCommitted(String group) {
        await().untilAsserted(() -> assertThat(saved.entries()).containsAll(RECORDS));
        await().until(() -> kafka.committed(group) == RECORDS.size());
    }
}
