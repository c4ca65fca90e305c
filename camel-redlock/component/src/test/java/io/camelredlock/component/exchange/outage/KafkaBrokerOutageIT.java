// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the advised options while Redis is well and the broker is not. Both tests lose records with a factory that
 * extends Camel's, because Camel then commits too, and skips records when that commit times out.
 */
@Tag("slow")
@Tag("lengthy")
@Tag("camel-contract")
@Execution(ExecutionMode.CONCURRENT)
final class KafkaBrokerOutageIT {

    private static final String ORDERS = "orders";
    private static final int PARTITIONS = 3;
    private static final String SLOW = "slow";
    private static final String FAILS_ONCE = "fails once";

    /** Long enough for two commits in a row to time out, after 5 s each. */
    private static final Duration OUTAGE = Duration.ofSeconds(13);

    private final RedisNodes nodes = RedisNodes.start(1);
    private final TestMember member = TestMember.of(nodes, "a");
    private final List<String> sent = new ArrayList<>();
    private final Journal saved = new Journal();
    private final CompletableFuture<?> reached = new CompletableFuture<>();
    private final CompletableFuture<?> mayGoOn = new CompletableFuture<>();

    private KafkaBroker kafka;

    @BeforeEach
    void startKafka(@TempDir Path folder) throws Exception {
        kafka = new KafkaBroker(folder, 1);
        kafka.create(List.of(ORDERS), PARTITIONS);
    }

    @AfterEach
    void stop() {
        mayGoOn.complete(null);
        member.close();
        nodes.close();
        kafka.close();
    }

    @Test
    void aBrokerThatStallsCostsNoRecord() throws Exception {
        FaultProxy way = kafka.proxies.get(0);
        sendToEachPartition("early");
        start(way.address());
        await().until(() -> kafka.committed(ORDERS) == PARTITIONS);
        send(0, SLOW);
        assertThat(reached).succeedsWithin(PATIENCE);
        send(0, "behind it");
        send(1, "beside it"); // the third partition stays quiet

        way.cut();
        mayGoOn.complete(null);
        await().during(OUTAGE).until(() -> saved.has(SLOW) && kafka.committed(ORDERS) == PARTITIONS);
        way.heal();

        assertThatEachRecordIsSavedOnce();
    }

    @Test
    void aBrokerThatRestartsWhileARecordFailsCostsNoRecord() throws Exception {
        send(0, "first of the poll");
        send(0, FAILS_ONCE);
        sendToEachPartition("rest of the poll");
        start(kafka.address);
        assertThat(reached).succeedsWithin(PATIENCE);
        sendToEachPartition("next poll");

        kafka.stop();
        mayGoOn.complete(null);
        await().during(OUTAGE).until(() -> !saved.has(FAILS_ONCE));
        kafka.startAgain();

        assertThatEachRecordIsSavedOnce();
    }

    private void start(String broker) throws Exception {
        String uri = "master:orders:kafka:orders?groupId=orders&brokers=" + broker
                + "&autoOffsetReset=earliest&breakOnFirstError=true&pollTimeoutMs=500&" + KafkaBroker.COMMITS_ITSELF;
        member.route(TestRoutes.of(r ->
                        r.from(uri).routePolicy(new RedlockLeadershipPolicy()).process(this::work)))
                .start();
    }

    private void work(Exchange exchange) {
        String record = exchange.getMessage().getBody(String.class);
        if (List.of(SLOW, FAILS_ONCE).contains(record) && reached.complete(null)) {
            mayGoOn.join();
            if (record.equals(FAILS_ONCE)) {
                throw new IllegalStateException("once");
            }
        }
        saved.write(record);
    }

    private void send(int partition, String record) throws Exception {
        kafka.send(ORDERS, partition, record);
        sent.add(record);
    }

    private void sendToEachPartition(String record) throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            send(partition, record + " " + partition);
        }
    }

    /** The consumer may not have left its group, which then waits 45 s for it. */
    private void assertThatEachRecordIsSavedOnce() throws Exception {
        sendToEachPartition("late");
        sendToEachPartition("last");

        await().atMost(PATIENCE.multipliedBy(2)).ignoreExceptions().until(() -> kafka.committed(ORDERS) == sent.size());
        assertThat(saved.entries()).containsExactlyInAnyOrderElementsOf(sent);
    }
}
