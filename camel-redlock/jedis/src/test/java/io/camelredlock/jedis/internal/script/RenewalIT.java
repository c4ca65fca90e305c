// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.extend;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.RecordedBatch;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** A renewal takes a short cut on the node, and still notices every loss (S-F5). */
@Tag("servers")
class RenewalIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String KEY = "redlock:a";
    private static final String META = "{redlock:a}:meta";
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long TTL_MILLIS = 15_000;

    private RedisNode redis;
    private Jedis control;
    private long fence;

    @BeforeEach
    void grant(RedisNodes nodes) {
        redis = nodes.get(0);
        control = redis.jedis();
        RecordedBatch grants = new RecordedBatch(redis.address(), acquire("a", token(1)), acquire("b", token(2)));
        grants.run();
        fence = grants.answers().get(0).fences().get(0);
    }

    @AfterEach
    void disconnect() {
        control.close();
    }

    @Test
    void itMovesTheExpiryAndTheRecordedEnd() {
        long before = System.currentTimeMillis();

        assertThat(renew(TTL_MILLIS).outcome()).isEqualTo(Outcome.OK);

        assertThat(Long.parseLong(control.hget(META, "x")))
                .isBetween(before + TTL_MILLIS, System.currentTimeMillis() + TTL_MILLIS);
        assertThat(control.pttl(KEY) + System.currentTimeMillis()).isGreaterThan(before + TTL_MILLIS - 100);
    }

    @Test
    void aLateOneShortensNothing() {
        renew(TTL_MILLIS);

        assertThat(renew(100).outcome()).isEqualTo(Outcome.OK);

        assertThat(control.pttl(KEY)).isGreaterThan(100);
        assertThat(Long.parseLong(control.hget(META, "x"))).isGreaterThan(System.currentTimeMillis() + 100);
    }

    @Test
    void itRestoresALostMetaHash() {
        control.del(META);

        assertThat(renew(TTL_MILLIS).outcome()).isEqualTo(Outcome.OK);

        assertThat(control.hgetAll(META))
                .containsEntry("c", Long.toString(fence))
                .containsKeys("m", "x");
        assertThat(control.pttl(META)).isPositive();
    }

    @Test
    void itRenewsTheMetaHashWhenTheEndEntersANewHour() {
        control.pexpire(META, HOUR_MILLIS);

        renew(2 * HOUR_MILLIS);

        assertThat(control.pttl(META)).isGreaterThan(Duration.ofDays(7).toMillis());
    }

    @ParameterizedTest
    @CsvSource({
        "DEL redlock:a,LOST,absent",
        "DEL redlock:a {redlock:a}:meta,LOST,absent",
        "SET redlock:a foreign,LOST,other",
        "SET {redlock:a}:meta x,FAILED,WRONGTYPE"
    })
    void damageFailsOnlyItsOwnLease(String damage, Outcome outcome, String reason) {
        String[] words = damage.split(" ", -1);
        redis.command(words[0], Arrays.copyOfRange(words, 1, words.length));

        Answer answer = renew(TTL_MILLIS);

        assertThat(answer.outcome()).isEqualTo(outcome);
        assertThat(answer.reason()).contains(reason);
    }

    @Test
    void anEngineReadsTheCounterOnlyWithItsFirstExtension() throws InterruptedException {
        long leftOfHour = HOUR_MILLIS - System.currentTimeMillis() % HOUR_MILLIS;
        Thread.sleep(
                leftOfHour < 2 * TTL_MILLIS
                        ? leftOfHour
                        : 0); // Grants that span the turn of an hour take no short cut.
        try (Redlock engine = JedisRedlock.connect(
                        JedisOptions.builder().nodes(redis.address()).build(), RedlockOptions.defaults());
                Lease lease = engine.acquire(
                                engine.request("c").ttl(Duration.ofSeconds(5)).timeout(Duration.ofMinutes(1)))
                        .orElseThrow()) {
            long before = redis.calls("hmget");

            List.of(6, 7, 8, 9).forEach(seconds -> lease.extend(Duration.ofSeconds(seconds)));

            assertThat(redis.calls("hmget") - before).isEqualTo(1);
        }
    }

    /** Renews both leases in one call, and returns the answer for the first. */
    private Answer renew(long ttlMillis) {
        List<Answer> answers = RecordedBatch.renew(
                redis.address(),
                lasting(ttlMillis, extend("a", token(1), fence)),
                lasting(ttlMillis, extend("b", token(2), fence)));
        assertThat(answers.get(1).outcome()).isEqualTo(Outcome.OK);
        return answers.get(0);
    }

    private static Command lasting(long ttlMillis, Command extension) {
        return new Command(
                Verb.EXTEND,
                extension.resources(),
                extension.tokens(),
                ttlMillis,
                extension.fences(),
                extension.member());
    }
}
