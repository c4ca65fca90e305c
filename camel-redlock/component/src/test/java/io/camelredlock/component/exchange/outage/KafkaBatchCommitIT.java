// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.manual.Company;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.camel.Exchange;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the last step of src-docs/reference/sources.md#kafka-batches in {@link Company}. The first attempt at a batch
 * fails.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
class KafkaBatchCommitIT {

    /** The first batch has records of both partitions. */
    private static final List<String> RECORDS = List.of("1", "2", "3", "4", "5");

    private static KafkaBroker kafka;

    private final String topic = UUID.randomUUID().toString();
    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a");
    private final List<String> stored = new CopyOnWriteArrayList<>();
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    @BeforeAll
    static void startKafka(@TempDir Path folder) throws Exception {
        kafka = new KafkaBroker(folder);
    }

    @AfterAll
    static void stopKafka() {
        kafka.close();
    }

    @BeforeEach
    void sendRecords() throws Exception {
        kafka.create(List.of(topic), 2);
        for (String record : RECORDS) {
            kafka.send(topic, RECORDS.indexOf(record) % 2, record);
        }
    }

    @AfterEach
    void stop() {
        member.close();
        nodes.close();
    }

    @ParameterizedTest
    @EnumSource
    void itCommitsWhatIsStoredOrFilteredOut(Company company) throws Exception {
        start(company, company.replacesBody());

        await().until(() -> kafka.committed(topic) == RECORDS.size());
        assertThat(stored).containsExactlyInAnyOrderElementsOf(RECORDS);
        kafka.send(topic, 0, Company.UNWANTED);

        await().until(() -> kafka.committed(topic) == RECORDS.size() + 1);
        assertThat(company.hasCompletedOn(member)).isTrue();
    }

    /** The limit that the page states. */
    @Test
    void withAnotherBodyItFailsAndTheBatchRepeats() throws Exception {
        start(Company.MAP_BODY, false);

        await().until(() -> stored.size() > RECORDS.size());

        assertThat(kafka.committed(topic)).isZero();
    }

    private void start(Company company, boolean restoresBody) throws Exception {
        member.addService().route(TestRoutes.of(r -> {
            company.prepare(r);
            RouteDefinition route =
                    r.from("master:orders:kafka:" + topic + "?groupId=" + topic + "&brokers=" + kafka.address
                            + "&autoOffsetReset=earliest&breakOnFirstError=true&batching=true&maxPollRecords=5&pollTimeoutMs=500&"
                            + KafkaBroker.ROUTE_COMMITS);
            route.setVariable("records", r.body());
            company.joins(route).process(this::store);
            if (restoresBody) {
                route.setBody(r.variable("records"));
            }
            route.process(KafkaBatchesIT::commitBatch);
        }));
        member.start();
    }

    private void store(Exchange batch) {
        if (!hasFailed.getAndSet(true)) {
            throw new IllegalStateException("thrown by the test");
        }
        stored.addAll(Company.linesOf(batch));
    }
}
