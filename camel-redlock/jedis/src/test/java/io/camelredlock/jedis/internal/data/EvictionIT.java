// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Outcome;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Under {@code volatile-lru} a new holder waits only if the server has evicted something (S-T6). */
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
        assertThatThrownBy(() -> Engines.hold(running, "job")).hasCauseInstanceOf(TakeoverPendingException.class);
        Redlock newcomer = engines.connected(nodes, TTL);
        assertThatThrownBy(() -> Engines.hold(newcomer, "job")).hasCauseInstanceOf(TakeoverPendingException.class);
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

            assertThat(before.evidence().neverClean()).isEmpty();
            assertThat(after.outcome()).isEqualTo(Outcome.GRANTED);
            assertThat(after.evidence().neverClean()).contains("evicted");
            assertThat(after.evidence().incarnation())
                    .as("other leases go on")
                    .isEqualTo(before.evidence().incarnation());
        }
    }

    @Test
    void aNewProcessLearnsFromTheNodeThatAnEvictionIsLongPast() {
        evictAll();
        assertThat(doubtOfANewProcess(TTL)).contains("evicted");

        Engines.await()
                .pollInterval(Duration.ofMillis(100))
                .until(() -> doubtOfANewProcess(Duration.ofMillis(500)).isEmpty());
    }

    @Test
    void rewritesANoteFromTheFuture() {
        evictAll();
        doubtOfANewProcess(TTL);
        String note = redis.get("redlock-node:evictions").orElseThrow();
        redis.command("SET", "redlock-node:evictions", note.replaceAll("\\d+$", "99999999999999"));

        Engines.await()
                .pollInterval(Duration.ofMillis(100))
                .until(() -> doubtOfANewProcess(Duration.ofMillis(500)).isEmpty());
    }

    private String doubtOfANewProcess(Duration ttl) {
        try (PassiveSession session = session(ttl)) {
            return session.ask(Conversation.inspect("job")).evidence().neverClean();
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
