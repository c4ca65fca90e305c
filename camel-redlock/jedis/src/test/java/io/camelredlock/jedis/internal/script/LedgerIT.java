// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.command;
import static io.camelredlock.jedis.fixture.Conversation.inspect;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.FullCache;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** What the ledger and the seal do on a real server, beyond what {@code ModelAgainstRedisIT} compares (S-G). */
@Tag("servers")
final class LedgerIT {

    private static final String LEDGER = "redlock-node:ledger";
    private static final String CONFIG = "redlock-node:config";
    private static final String PAGE_OF_A = "ea8";

    @AutoClose
    private final RedisNodes nodes =
            FullCache.servers("one server", "volatile-lru").start();

    private final RedisNode redis = nodes.get(0);

    @AutoClose
    private final PassiveSession session = session(Engines.at(redis.address()), RedlockOptions.builder());

    @Test
    void aKeyHasTheSamePlaceInEveryRelease() {
        assertThat(LedgerPages.digits("redlock:a")).isEqualTo(PAGE_OF_A + "d5099fa441bb6");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCK", "ONCE"})
    void releasedNamesLeaveWithinAMinute(Resource.Space space) {
        for (Verb verb : List.of(Verb.ACQUIRE, Verb.RELEASE)) {
            session.ask(
                    IntStream.range(0, 500)
                            .mapToObj(i -> command(
                                    verb, List.of(new Resource(space, "orders:" + i)), List.of(token(i)), List.of(0L)))
                            .toList(),
                    false);
        }

        try (Jedis control = redis.jedis()) {
            assertThat(control.keys("*orders*"))
                    .hasSize(500)
                    .allSatisfy(key -> assertThat(control.pttl(key)).isBetween(1L, 60_000L));
            assertThat(control.hgetAll(LEDGER))
                    .hasSizeGreaterThan(450)
                    .allSatisfy((page, floor) -> assertThat(page + " " + floor).matches("[0-9a-f]{3} \\d{16}"));
        }
    }

    @Test
    void aFloorFarAheadNamesTheLedger() {
        redis.command("HSET", LEDGER, PAGE_OF_A, "9000000000000000");

        assertThat(session.ask(acquire("a", token(1))).reason()).contains(LEDGER, "delete that key");
        assertThat(session.ask(acquire("b", token(1))).outcome()).isEqualTo(Outcome.GRANTED);
    }

    @Test
    void onlyAServerThatHasEvictedIsSealed() {
        assertThat(session.check().listedSinceMillis()).isZero();

        long since = seal();

        assertThat(session.ask(acquire("a", token(1))).evidence().listedSinceMillis())
                .isEqualTo(since);
        assertThat(session.check().listedSinceMillis()).isEqualTo(since);
    }

    @Test
    void aReplyShowsTheSweepingOfItsOwnCall() {
        seal();
        redis.command("HSET", LEDGER, "since", "7", PAGE_OF_A, "1 " + "f".repeat(45) + ":5");

        assertThat(session.ask(acquire("a", token(1))).evidence().listedSinceMillis())
                .isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberWithoutHashesBreaksTheSeal(boolean isBehindProxy) {
        seal();
        try (PassiveSession classic = session(
                Engines.at(redis.address()).proxy(isBehindProxy),
                RedlockOptions.builder()
                        .takeover(Takeover.CLASSIC)
                        .fencing(false)
                        .notifications(false))) {
            assertThat(classic.ask(acquire("a", token(1))).outcome()).isEqualTo(Outcome.GRANTED);
        }

        assertThat(session.ask(inspect("a")).evidence().listedSinceMillis()).isZero();
    }

    @Test
    void aMemberWithoutAPrefixNeitherWritesNorTrustsASeal() {
        evict();
        try (PassiveSession bare = session(Engines.at(redis.address()).keyPrefix(""), RedlockOptions.builder())) {
            bare.check();
            assertThat(redis.keys(CONFIG)).isEmpty();
            seal();
            assertThat(bare.check().listedSinceMillis()).isZero();
        }
    }

    @Test
    void aSealedFingerprintRefusesOtherSettingsUntilItEnds() {
        long since = seal();
        session.ask(acquire("a", token(1)));
        try (PassiveSession other = session(Engines.at(redis.address()).clusterId("other"), RedlockOptions.builder())) {
            assertThat(other.ask(acquire("b", token(2))).outcome()).isEqualTo(Outcome.INELIGIBLE);

            redis.command("HSET", LEDGER, "until", "1");

            assertThat(other.check().listedSinceMillis()).isEqualTo(since);
            assertThat(other.ask(acquire("b", token(2))).outcome()).isEqualTo(Outcome.GRANTED);
            assertThat(redis.get(CONFIG).orElseThrow()).startsWith("other|");
        }
    }

    @Test
    void aFingerprintThatHasLostItsLedgerExpires() {
        seal();
        redis.command("DEL", LEDGER);

        session(Engines.at(redis.address()).clusterId("other"), RedlockOptions.builder())
                .close();

        assertThat(redis.pttl(CONFIG)).isPositive();
    }

    @Test
    void aCheckTakesTwoCommandsAndNoTextOfAScript() {
        redis.command("SCRIPT", "FLUSH");
        assertThat(session.check().incarnation().isMarked()).isTrue();

        try (Jedis control = redis.jedis()) {
            control.configResetStat();
            control.configSet("maxmemory", "0"); // so that the reset needs no note
            session.check();
            assertThat(control.info("commandstats"))
                    .contains("cmdstat_evalsha:calls=1,", "cmdstat_info:calls=1,")
                    .doesNotContain("cmdstat_eval:");
        }
    }

    private long seal() {
        evict();
        session.check();
        long since = session.check().listedSinceMillis();
        assertThat(since).isPositive();
        return since;
    }

    private void evict() {
        redis.command("SET", "cached", "value", "EX", "600");
        assertThat(redis.evict()).isPositive();
    }

    private static PassiveSession session(JedisOptionsBuilder nodes, RedlockOptionsBuilder engine) {
        return new PassiveSession(nodes.build(), engine.build());
    }
}
