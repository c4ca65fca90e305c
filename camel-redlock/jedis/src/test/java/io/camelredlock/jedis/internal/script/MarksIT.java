// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.services.Marks;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Marks on three real nodes, with default options. */
class MarksIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(3);

    @RegisterExtension
    final Engines engines = new Engines();

    private static final String KEY = "redlock-done:orders:1";
    private static final String HASH = "{redlock-once:orders:1}:meta";
    private static final long HOUR = Duration.ofHours(1).toMillis();

    private RedisNodes nodes;
    private Redlock redlock;
    private Marks marks;

    @BeforeEach
    void connect(RedisNodes given) {
        nodes = given;
        redlock = engines.connected(nodes.addresses(), RedlockOptions.builder());
        marks = redlock.marks("orders", Duration.ofDays(7)).timeout(PATIENCE);
    }

    @AfterEach
    void makeRoom() {
        nodes.stream().filter(RedisNode::isFrozen).forEach(RedisNode::thaw);
        nodes.forEach(node -> node.command("CONFIG", "SET", "maxmemory", "0"));
    }

    @Test
    void marksSurviveWhileEachNodeInTurnLosesThem() {
        List<String> keys = IntStream.range(0, 100).mapToObj(String::valueOf).toList();
        keys.forEach(key -> marks.write(key, 0));
        for (RedisNode node : nodes) {
            awaitMarks(100);
            node.command("DEL", node.keys("redlock-done:*").toArray(String[]::new));

            assertThat(keys).allMatch(key -> marks.read(key).isPresent());
        }
        awaitMarks(100);
    }

    @Test
    void aReadUnderWayDoesNotRestoreAForgottenMark() {
        marks.write("1", 0);
        awaitMarks(1);
        String mark = nodes.get(0).get(KEY).orElseThrow();
        assertThat(marks.forget("1")).isTrue();
        nodes.get(0).command("SET", KEY, mark); // what a read sees that overtakes the command on this node
        long calls = nodes.get(1).calls("evalsha");

        marks.read("1");
        await().until(() -> nodes.get(1).calls("evalsha") >= calls + 2); // the read and the copy

        // One of these calls may have been a periodic check.
        await().during(Duration.ofMillis(200))
                .untilAsserted(() -> assertThat(nodes.get(1).get(KEY)).contains("forgotten"));
    }

    @Test
    void clearingAffectsOneNameAndLaterMarksCount() {
        Marks other = redlock.marks("invoices", Duration.ofDays(7));
        marks.write("1", 7);
        other.write("1", 7);

        marks.clear();

        assertThat(marks.read("1")).isEmpty();
        assertThat(marks.forget("2")).isFalse();
        assertThat(other.read("1")).hasValue(7);
        marks.write("1", 3);
        assertThat(marks.read("1")).hasValue(3);
    }

    @Test
    void forgettingAndClearingNeedEveryNode() {
        nodes.get(2).freeze();
        marks.write("1", 0);

        for (Runnable action : List.<Runnable>of(() -> marks.forget("1"), marks::clear)) {
            assertThatThrownBy(action::run)
                    .isInstanceOf(QuorumUnreachableException.class)
                    .hasMessageContainingAll("every node", nodes.get(2).address());
        }
    }

    @Test
    void aFullRedisRefusesAWriteClearlyAndStillReadsForgetsAndClears() {
        marks.write("1", 0);
        awaitMarks(1);
        nodes.forEach(node -> node.command("CONFIG", "SET", "maxmemory", "1"));

        assertThatThrownBy(() -> marks.timeout(Duration.ZERO).write("2", 0))
                .isInstanceOf(QuorumUnreachableException.class)
                .hasMessageContainingAll("writing mark of 'orders:2'", "out of memory", "raise its maxmemory");
        assertThat(marks.read("1")).isPresent();
        assertThat(marks.forget("1")).isTrue();
        marks.clear();
    }

    @Test
    void aForeignValueIsNeitherAMarkNorOverwritten() {
        nodes.forEach(node -> node.command("SET", KEY, "theirs"));

        assertThatThrownBy(() -> marks.timeout(Duration.ZERO).write("1", 0)).hasMessageContaining("not a mark");
        assertThat(nodes.get(0).get(KEY)).contains("theirs");
        assertThat(marks.read("2")).isEmpty();
    }

    @Test
    void anyTextIsAKey() throws InterruptedException {
        for (String key : List.of("", "a b\n", "}", "{a}:meta", "\ud800", "x".repeat(100_000))) {
            try (Lease lease = redlock.acquire(marks.request(key)).orElseThrow()) {
                assertThat(marks.read(key)).isEmpty();
                marks.write(key, lease.fencingToken());
                assertThat(marks.read(key)).hasValue(lease.fencingToken());
            }
        }
    }

    @Test
    void everyGrantOfWorkKeepsItsHashForTwoHours() throws InterruptedException {
        RedisNode node = nodes.get(0);
        for (int grants = 0; grants < 2; grants++) {
            Lease work = redlock.acquire(marks.request("1")).orElseThrow();

            await().untilAsserted(() -> assertThat(node.pttl(HASH)).isBetween(2 * HOUR - 60_000, 2 * HOUR + 60_000));
            work.release();
            await().untilAsserted(() -> assertThat(node.pttl(HASH)).isBetween(1L, 60_000L));
        }
    }

    @Test
    void aKeyIsNewUntilItHasALeaseOrAMark() throws InterruptedException {
        assertThat(isNew("0")).isTrue();
        assertThat(isNew("0")).as("after a lease").isFalse();

        marks.write("1", 0);
        assertThat(isNew("1")).as("with a mark and no meta hash").isFalse();

        nodes.forEach(node -> node.command("HSET", "redlock-done:orders:2", "their", "field"));
        assertThat(isNew("2")).as("with a foreign value").isFalse();
        assertThat(marks.isNew(redlock.tryAcquire("orders:3").orElseThrow()))
                .as("a lock")
                .isFalse();
    }

    private boolean isNew(String key) throws InterruptedException {
        try (Lease lease = redlock.acquire(marks.request(key)).orElseThrow()) {
            return marks.isNew(lease);
        }
    }

    private void awaitMarks(int count) {
        nodes.forEach(node -> await().until(() -> node.keys("redlock-done:*").size() == count));
    }
}
