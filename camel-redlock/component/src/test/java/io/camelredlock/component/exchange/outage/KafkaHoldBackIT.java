// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.LockNotAcquiredException;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.KafkaBroker;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Lease;
import io.camelredlock.core.RedlockException;
import io.camelredlock.testkit.RedisNodes;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.apache.camel.Exchange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A record that is held back on a real broker comes again, however its wait ends. */
@Tag("slow")
@Tag("scenario")
class KafkaHoldBackIT {

    @ParameterizedTest
    @CsvSource({"autoCommitIntervalMs=100, true", KafkaBroker.COMMITS_ITSELF + ", false", "maxPollIntervalMs=4000,"})
    void theNextMemberGetsAllRecords(String options, @Nullable Boolean stopTimesOut, @TempDir Path folder)
            throws Exception {
        Journal journal = new Journal();
        try (KafkaBroker kafka = new KafkaBroker(folder);
                RedisNodes nodes = RedisNodes.start(1);
                TestMember a = TestMember.of(nodes, "a");
                TestMember b = TestMember.of(nodes, "b")) {
            kafka.create(List.of("orders"));
            kafka.send("orders", "1");
            kafka.send("orders", "2");
            String uri = "kafka:orders?groupId=g&autoOffsetReset=earliest&breakOnFirstError=true&brokers="
                    + kafka.address + "&" + options;
            nodes.get(0).freeze();
            start(a, uri, journal);
            await().until(() -> a.context.getInflightRepository().size() == 1);

            if (stopTimesOut == null) {
                await().until(() -> journal.entries().toString().contains("max.poll.interval.ms"));
            } else {
                a.context.stop();
                assertThat(a.context.getShutdownStrategy().isTimeoutOccurred()).isEqualTo(stopTimesOut);
            }
            nodes.get(0).thaw();
            start(b, uri, journal);

            await().untilAsserted(() -> assertThat(journal.entries()).contains("1", "2"));
        }
    }

    /** With a limit for each part, these would take 320 s. */
    @Test
    void thePartsOfARecordShareThePollInterval(@TempDir Path folder) throws Exception {
        Journal journal = new Journal();
        try (KafkaBroker kafka = new KafkaBroker(folder);
                RedisNodes nodes = RedisNodes.start(1);
                TestMember member = TestMember.of(nodes, "a")) {
            kafka.create(List.of("orders"));
            kafka.send("orders", "1");
            nodes.get(0).freeze();
            member.addService()
                    .route(TestRoutes.of(r -> {
                        r.onException(RedlockException.class)
                                .logExhausted(false)
                                .process(journal.step("refused"));
                        r.from(
                                        "kafka:orders?autoOffsetReset=earliest&breakOnFirstError=true&maxPollIntervalMs=4000&brokers="
                                                + kafka.address)
                                .split(r.constant(Collections.nCopies(100, "part")))
                                .to("redlock:a");
                    }))
                    .start();

            await().until(() -> journal.count("refused") >= 100);
        }
    }

    /** The first record uses half of the interval, so the second has less than its 16 s left. */
    @Test
    void soDoTheRecordsOfOnePoll(@TempDir Path folder) throws Exception {
        Journal journal = new Journal();
        try (KafkaBroker kafka = new KafkaBroker(folder);
                RedisNodes nodes = RedisNodes.start(1);
                TestMember member = TestMember.of(nodes, "a")) {
            kafka.create(List.of("orders"));
            kafka.send("orders", "slow");
            kafka.send("orders", "held");
            nodes.get(0).freeze();
            member.addService()
                    .route(TestRoutes.of(r -> {
                        r.onException(RedlockException.class).handled(true).process(journal.step("gave up"));
                        r.from(
                                        "kafka:orders?groupId=g&autoOffsetReset=earliest&breakOnFirstError=true&maxPollIntervalMs=20000&brokers="
                                                + kafka.address + "&" + KafkaBroker.COMMITS_ITSELF)
                                .choice()
                                .when(r.body().isEqualTo("slow"))
                                .delay(10_000)
                                .syncDelayed()
                                .process(journal.step("slow"))
                                .endChoice()
                                .otherwise()
                                .to("redlock:a");
                    }))
                    .start();
            await().until(() -> journal.has("slow"));

            await().until(() -> journal.has("gave up") || kafka.readers("g") == 0);

            assertThat(journal.entries()).contains("gave up");
        }
    }

    /**
     * A record that comes again gives up before Kafka drops its consumer. One that would be lost waits on, and may run
     * twice instead.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBusyLockCostsNoRecord(boolean comesAgain, @TempDir Path folder) throws Exception {
        try (KafkaBroker kafka = new KafkaBroker(folder);
                RedisNodes nodes = RedisNodes.start(1);
                LockContext locks = new LockContext(nodes)) {
            kafka.create(List.of("orders"));
            kafka.send("orders", "busy");
            kafka.send("orders", "free");
            Lease busy = locks.keptByOther("busy");
            locks.start(TestRoutes.of(r -> {
                r.onException(LockNotAcquiredException.class).process(locks.journal.step("gave up"));
                r.from("kafka:orders?groupId=g&autoOffsetReset=earliest&maxPollIntervalMs=42000&brokers="
                                + kafka.address + (comesAgain ? "&breakOnFirstError=true" : ""))
                        .to("redlock:orders?lockName=${body}")
                        .process(record ->
                                locks.journal.write(record.getMessage().getBody(String.class)));
            }));
            await().until(() -> locks.context.getInflightRepository().size() == 1);

            await().until(() -> locks.journal.has("gave up") || kafka.readers("g") == 0);
            assertThat(locks.journal.has("gave up")).isEqualTo(comesAgain);
            busy.release();

            await().until(() -> locks.journal.has("free"));
            assertThat(locks.journal.entries()).containsSubsequence("busy", "free");
        }
    }

    private static void start(TestMember member, String uri, Journal journal) throws Exception {
        member.context.getShutdownStrategy().setTimeout(15);
        member.addService()
                .route(TestRoutes.of(r -> {
                    r.onException(RedlockException.class)
                            .process(failed -> journal.write("" + failed.getProperty(Exchange.EXCEPTION_CAUGHT)));
                    r.from(uri)
                            .to("redlock:a")
                            .process(record -> journal.write(record.getMessage().getBody(String.class)));
                }))
                .start();
    }
}
