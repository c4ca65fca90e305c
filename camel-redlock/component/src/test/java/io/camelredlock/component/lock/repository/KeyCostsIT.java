// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.lock.repository;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.lock.repository.IdempotentConsumerIT.once;
import static io.camelredlock.component.lock.repository.TwoOnceMembers.soon;
import static io.camelredlock.component.lock.repository.TwoOnceMembers.waitsOfThisThread;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.internal.support.engine.FeatureCounters.Event;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodesExtension;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.camel.Processor;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.model.ProcessorDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Counts the round trips of duplicates and of batches. Replies are delayed, so that a thread must wait for each. */
@Tag("camel-contract")
final class KeyCostsIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private static final int PARTS = 300;
    private static final String BATCH =
            IntStream.range(0, PARTS).mapToObj(Integer::toString).collect(Collectors.joining(","));

    private final Journal journal = new Journal();
    private List<FaultProxy> links = List.of();

    private OnceMember member(int nodes) {
        links = REDIS.nodes().stream().limit(nodes).map(RedisNode::newProxy).toList();
        OnceMember member =
                new OnceMember(links.stream().map(FaultProxy::address).collect(Collectors.joining(",")));
        member.context
                .getRegistry()
                .bind("transactions", new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        return member;
    }

    private void delayReplies() {
        links.forEach(link -> link.delay(Duration.ofMillis(5)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aDuplicateWaitsForOneRoundTrip(int nodes) throws Exception {
        try (OnceMember member = member(nodes)) {
            member.start(r -> once(r).process(journal.step("work")));
            List<String> keys =
                    IntStream.range(0, 20).mapToObj(Integer::toString).toList();
            keys.forEach(member::send);
            delayReplies();
            long before = waitsOfThisThread();

            keys.forEach(key -> assertThat(member.send(key).getException()).isNull());

            assertThat(waitsOfThisThread() - before).isLessThan(30);
            assertThat(journal.count("work")).isEqualTo(20);
        }
    }

    @ParameterizedTest(name = "{0} nodes, transacted {1}, shared {2}, fails {3}")
    @CsvSource({
        "1,true,false,false",
        "3,true,true,false",
        "1,false,true,false",
        "3,true,false,true",
        "1,false,true,true"
    })
    void theKeysOfABatchEndTogether(int nodes, boolean transacted, boolean shared, boolean fails) throws Exception {
        AtomicLong calls = new AtomicLong();
        RedisNode redis = REDIS.nodes().get(0);
        try (OnceMember member = member(nodes)) {
            member.start(batch(transacted, shared, exchange -> {
                delayReplies();
                calls.set(redis.calls("evalsha"));
                exchange.setException(fails ? new IOException("the batch fails") : null);
            }));

            assertThat(member.send(BATCH).isFailed()).isEqualTo(fails);

            soon().until(() -> OnceMember.leasesOn(REDIS.nodes()).isEmpty());
            assertThat(redis.calls("evalsha") - calls.get()).isLessThan(PARTS / 3);
            assertThat(journal.count("work")).isEqualTo(PARTS);
            assertThat(redis.keys("redlock-done:orders:*")).hasSize(fails ? 0 : PARTS);
        }
    }

    /** One wait for each key would outlast the timeout of the test. */
    @Test
    @Tag("slow")
    void aBatchWaitsOnceForASilentRedisAndCountsEachUnwrittenMark() throws Exception {
        try (OnceMember member = member(1)) {
            member.withShortTtl()
                    .start(batch(true, false, exchange -> links.get(0).cut()));

            assertThat(member.sendAsync(BATCH)
                            .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                            .getException())
                    .isNull();

            assertThat(engineOf(member.component()).counters().get(Event.MARK_UNWRITTEN, "orders"))
                    .isEqualTo(PARTS);
            links.get(0).heal();
        }
    }

    @Test
    void aLargeBatchDoesNotMakeOtherMessagesDearer() throws Exception {
        try (OnceMember member = member(1)) {
            member.start(r -> once(r).process(exchange -> {}));
            bytesOfMessages(member, "warm-up");
            long alone = bytesOfMessages(member, "alone");
            // Without an exchange, add makes only one attempt, which a late reply fails.
            List<Integer> untaken = IntStream.range(0, 1_000).boxed().collect(Collectors.toCollection(ArrayList::new));
            soon().atMost(PATIENCE).until(() -> {
                untaken.removeIf(key -> member.once.add("kept " + key));
                return untaken.isEmpty();
            });

            assertThat(bytesOfMessages(member, "beside")).isLessThan(2 * alone);
        }
    }

    private static long bytesOfMessages(OnceMember member, String prefix) {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        IntStream.range(0, 50).forEach(key -> member.send(prefix + key));
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private LambdaRouteBuilder batch(boolean transacted, boolean shared, Processor lastStep) {
        return r -> {
            ProcessorDefinition<?> steps = transacted ? r.from("direct:in").transacted() : r.from("direct:in");
            steps.split(r.body().tokenize(","))
                    .shareUnitOfWork(shared)
                    .to("direct:part")
                    .end()
                    .process(lastStep);
            r.from("direct:part")
                    .idempotentConsumer(r.body())
                    .idempotentRepository("once")
                    .process(journal.step("work"));
        };
    }
}
