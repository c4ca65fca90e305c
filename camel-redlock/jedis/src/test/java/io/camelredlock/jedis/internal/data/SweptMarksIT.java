// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.services.Marks;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.MarkAction;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where Redis evicts keys that have an expiry, a mark has none, and the members delete it (S-W11). */
@Tag("servers")
final class SweptMarksIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    private static final String MARK = "redlock-done:orders:1";
    private static final String ENDS = "redlock-node:mark-ends";
    private static final Duration DAY = Duration.ofDays(1);

    @RegisterExtension
    final Engines engines = new Engines();

    private RedisNode redis;

    @BeforeEach
    void serveAsCache(RedisNodes nodes) {
        redis = nodes.get(0);
        configure("volatile-lru", "100mb");
    }

    @AfterEach
    void makeRoom() {
        configure("noeviction", "0");
    }

    @ParameterizedTest
    @EnumSource(names = {"GUARDED", "CLASSIC"})
    void aMarkOutlastsAnEviction(Takeover takeover) {
        Marks marks = marks(engines.connected(redis.address(), options().takeover(takeover)), DAY);
        marks.write("1", 7);
        redis.command("SET", "cached", "value", "EX", "600");

        assertThat(redis.evict()).isPositive();

        assertThat(marks.read("1")).hasValue(7);
    }

    @ParameterizedTest
    @CsvSource({"noeviction, 100mb", "allkeys-lru, 100mb", "volatile-lru, 0"})
    void otherServersExpireTheirMarks(String policy, String limit) {
        configure(policy, limit);

        marks(engines.connected(redis.address(), options()), DAY).write("1", 0);

        assertThat(redis.pttl(MARK)).isPositive();
        assertThat(redis.keys(ENDS)).isEmpty();
    }

    /** A member that paused after every 500 marks would take longer than the test waits. */
    @ParameterizedTest
    @ValueSource(strings = {"volatile-lru", "noeviction"})
    void aMemberThatUsesNoMarksDeletesAllThatHaveEnded(String laterPolicy) {
        try (PassiveSession writer = session()) {
            writer.ask(command(MarkAction.WRITE, "1", DAY));
            writer.ask(
                    IntStream.range(2, 10_000)
                            .mapToObj(key -> command(MarkAction.WRITE, "" + key, Duration.ofMillis(100)))
                            .toList(),
                    false);
        }
        Engines.pass(Duration.ofMillis(110));
        assertThat(redis.command("ZCARD", ENDS)).isEqualTo(9_999L);
        configure(laterPolicy, "100mb");

        engines.connected(redis.address(), options());

        await().until(() -> redis.command("ZCARD", ENDS), Long.valueOf(1)::equals);
        assertThat(redis.keys("redlock-done:*")).containsExactly(MARK);
    }

    @ParameterizedTest
    @EnumSource(names = {"GUARDED", "CLASSIC"})
    void aBusyMemberSweepsToo(Takeover takeover) {
        Redlock engine = engines.connected(
                redis.address(), Engines.ttl(Duration.ofMillis(600)).takeover(takeover));
        Marks marks = marks(engine, Duration.ofMillis(1));
        marks.write("1", 0);

        await().until(() -> marks.read("2").isEmpty() && redis.keys(MARK, ENDS).isEmpty());
    }

    @Test
    void aReadSavesAMarkThatHasAnExpiryAndKeepsItsEnd() {
        long end = System.currentTimeMillis() + DAY.toMillis() * 3 / 4;
        redis.command("SET", MARK, "0:7");
        redis.command("PEXPIREAT", MARK, "" + end);

        assertThat(marks(engines.connected(redis.address(), options()), DAY).read("1"))
                .hasValue(7);

        assertThat(redis.pttl(MARK)).isEqualTo(-1);
        assertThat(end()).isBetween(end - 5_000.0, end + 5_000.0);
    }

    @Test
    void anExpiryOverrulesTheEnd() {
        try (PassiveSession session = session()) {
            session.ask(command(MarkAction.WRITE, "1", DAY));
            redis.command("PEXPIRE", MARK, "600000");
            redis.command("ZADD", ENDS, "1", MARK);

            session.sweep();
        }

        assertThat(redis.keys(MARK, ENDS)).containsExactly(MARK);
    }

    @Test
    void aMarkWhoseEndIsLostCountsAndGetsANewOne() {
        try (PassiveSession session = session()) {
            session.ask(command(MarkAction.WRITE, "1", DAY));
            redis.command("DEL", ENDS);

            assertThat(session.ask(command(MarkAction.READ, "1", DAY)).fences()).containsExactly(7L);
        }

        assertThat(end()).isGreaterThan(System.currentTimeMillis() + DAY.toMillis() / 2.0);
    }

    @Test
    void aRedisWithNothingLeftToEvictRefusesNewMarksAndStillRenewsAndSweeps() {
        try (PassiveSession session = session()) {
            session.ask(command(MarkAction.WRITE, "1", DAY));
            session.ask(command(MarkAction.WRITE, "2", DAY));
            redis.command("ZADD", ENDS, "1", "redlock-done:orders:2");
            configure("volatile-lru", "1");

            Answer refused = session.ask(command(MarkAction.WRITE, "3", DAY));
            Answer ended = session.ask(command(MarkAction.READ, "2", DAY));
            Answer renewed = session.ask(command(MarkAction.READ, "1", DAY.multipliedBy(7)));
            session.sweep();

            assertThat(refused.reason()).contains("out of memory");
            assertThat(ended.fences()).isEmpty();
            assertThat(renewed.fences()).containsExactly(7L);
        }
        assertThat(redis.keys("redlock-done:*")).containsExactly(MARK);
        assertThat(end()).isGreaterThan(System.currentTimeMillis() + 6.0 * DAY.toMillis());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-zadd", "-zrem", "-zrange"})
    @Tag("thorough")
    void aMemberThatMayNotSweepGivesItsMarksAnExpiryAndWarns(String forbidden) {
        redis.command("ACL", "SETUSER", "limited", "reset", "on", ">password", "~*", "+@all", forbidden);
        Redlock engine = Engines.connected(engines.connect(
                Engines.at(redis.address()).username("limited").password("password"),
                Engines.ttl(Duration.ofSeconds(1))));

        marks(engine, DAY).write("1", 0);

        assertThat(redis.pttl(MARK)).isPositive();
        redis.evict();
        await().until(() -> engine.nodes().get(0).remark().contains("ZADD"));
    }

    private void configure(String policy, String limit) {
        redis.command("CONFIG", "SET", "maxmemory-policy", policy);
        redis.command("CONFIG", "SET", "maxmemory", limit);
    }

    private double end() {
        return redis.ask(jedis -> jedis.zscore(ENDS, MARK));
    }

    private PassiveSession session() {
        PassiveSession session = new PassiveSession(
                Engines.at(redis.address()).build(), options().build());
        session.sweep();
        return session;
    }

    private static RedlockOptionsBuilder options() {
        return Engines.ttl(Duration.ofSeconds(20));
    }

    private static Marks marks(Redlock engine, Duration retention) {
        return engine.marks("orders", retention).timeout(PATIENCE);
    }

    private static Command command(MarkAction action, String key, Duration retention) {
        List<Resource> mark = List.of(new Resource(Resource.Space.MARK, "orders:" + key));
        return new Command(Verb.MARK, mark, List.of(), retention.toMillis(), action.with(7), "member");
    }
}
