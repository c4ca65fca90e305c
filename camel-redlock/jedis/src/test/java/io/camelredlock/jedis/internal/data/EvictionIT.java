// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Evidence;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Under a policy that may evict, a new holder waits only if the server has evicted something (S-T6). */
@Tag("servers")
final class EvictionIT {

    /** A takeover wait outlasts the engine's timeout, and so throws at once. */
    private static final Duration TTL = Duration.ofSeconds(60);

    @RegisterExtension
    final Engines engines = new Engines();

    @AutoClose
    private final RedisNodes nodes = RedisNodes.builder()
            .nodes(1)
            .arguments("--maxmemory", "100mb", "--maxmemory-policy", "volatile-lru")
            .start();

    private final RedisNode redis = nodes.get(0);

    @Test
    void aFreeLockNeedsNoWaitWhileNothingIsEvicted() {
        Redlock engine = engines.connected(nodes, TTL);

        assertThat(Engines.hold(engine, "job").isValid()).isTrue();
        assertThat(engine.nodes().get(0).doubt()).isEmpty();
    }

    @Test
    void anEvictedLockIsNotTakenWhileItsHolderCountsOnIt() {
        Redlock running = engines.connected(nodes, TTL);
        Lease first = Engines.hold(engines.connected(nodes, TTL), "job");

        evictAll();

        assertThat(redis.keys("*job*")).isEmpty();
        assertThatThrownBy(() -> running.tryAcquire("job")).isInstanceOf(TakeoverPendingException.class);
        Redlock newcomer = engines.connected(nodes, TTL);
        assertThatThrownBy(() -> newcomer.tryAcquire("job")).isInstanceOf(TakeoverPendingException.class);
        assertThat(newcomer.nodes().get(0).doubt()).contains("evicted", "maxmemory");
        assertThat(first.isValid()).isTrue();
    }

    @Test
    void resetCountersHideNoEviction() {
        try (PassiveSession session = session(TTL)) {
            Answer before = session.ask(acquire("job", token(1)));
            evictAll();
            redis.command("CONFIG", "RESETSTAT");

            Answer after = session.ask(acquire("job", token(2)));

            assertThat(before.evidence().evictedMillis()).isZero();
            assertThat(after.outcome()).isEqualTo(Outcome.GRANTED);
            assertThat(after.evidence().evictedMillis())
                    .isEqualTo(after.evidence().clock().nodeMillis());
            assertThat(after.evidence().incarnation())
                    .as("other leases go on")
                    .isEqualTo(before.evidence().incarnation());
        }
    }

    @Test
    void aNewProcessLearnsFromTheNodeWhenItEvicted() {
        evictAll();
        long noted = shownToANewProcess().evictedMillis();

        Evidence later = Engines.await()
                .until(this::shownToANewProcess, shown -> shown.clock().nodeMillis() > noted);

        assertThat(later.evictedMillis()).isPositive().isEqualTo(noted);
    }

    @Test
    void rewritesANoteFromTheFuture() {
        evictAll();
        shownToANewProcess();
        String note = redis.get("redlock-node:evictions").orElseThrow();
        redis.command("SET", "redlock-node:evictions", note.replaceAll("\\d+$", "99999999999999"));

        Evidence shown = shownToANewProcess();

        assertThat(shown.evictedMillis()).isBetween(1L, shown.clock().nodeMillis());
    }

    @Test
    void aPolicyThatEvictsAllKeysCostsNothingUntilItEvicts() {
        redis.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");
        try (PassiveSession session = session(TTL)) {
            Evidence before = session.ask(acquire("job", token(1))).evidence();
            evictAll();

            Evidence after = session.ask(acquire("job", token(2))).evidence();

            assertThat(before.neverClean()).isEmpty();
            assertThat(before.evictedMillis()).isZero();
            assertThat(after.evictedMillis()).isEqualTo(after.clock().nodeMillis());
        }
    }

    @Test
    @Tag("thorough")
    void logAndHealthWarnWhileLocksWaitAndWhenMarksAreInDanger() {
        try (CapturedLog log = new CapturedLog()) {
            Redlock engine = engines.connected(nodes, TTL);
            Callable<String> remark = () -> engine.nodes().get(0).remark();
            evictAll();
            assertThat(Engines.await().until(remark, text -> text.contains("locks that need this node wait")))
                    .doesNotContain("ticks");

            engine.marks("orders", Duration.ofHours(1)).write("1", 0);
            redis.command("HSET", "redlock-node:ledger", "since", "1");

            Engines.await().until(remark, String::isEmpty);
            redis.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru");

            Engines.await().until(remark, text -> text.contains("ticks") && !text.contains("wait"));
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("WARN") && line.contains("Redis evicts keys"))
                    .hasSize(2);
        }
    }

    private Evidence shownToANewProcess() {
        try (PassiveSession session = session(TTL)) {
            return session.ask(Conversation.inspect("job")).evidence();
        }
    }

    private PassiveSession session(Duration ttl) {
        return new PassiveSession(
                Engines.at(redis.address()).build(), Engines.ttl(ttl).build());
    }

    private void evictAll() {
        redis.command("SET", "cached", "value", "EX", "600");
        assertThat(redis.evict()).isPositive();
    }
}
