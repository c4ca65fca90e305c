// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.jedis.fixture.Conversation.TTL_MILLIS;
import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.command;
import static io.camelredlock.jedis.fixture.Conversation.extend;
import static io.camelredlock.jedis.fixture.Conversation.inspect;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each reply of the scripts that verify and force-release a lease. */
@Tag("servers")
class OperatorScriptsIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String KEY = "redlock:job";
    private static final String META = "{redlock:job}:meta";

    private static final long LONGEST_MILLIS = 10_000;

    private Conversation conversation;

    @BeforeEach
    void connect() {
        conversation = converse();
    }

    private static Command verify(Token token) {
        return command(Verb.VERIFY, List.of(Resource.lock("job")), List.of(token), List.of());
    }

    /** Applies to any holder. */
    private static Command forceAll(String... names) {
        List<Resource> resources = List.of(names).stream().map(Resource::lock).toList();
        return command(Verb.FORCE, resources, List.of(), List.of());
    }

    private static Command force(String... grants) {
        List<Token> named = List.of(grants).stream().map(Token::new).toList();
        return command(Verb.FORCE, List.of(Resource.lock("job")), named, List.of());
    }

    private Map<String, String> meta() {
        return redis.ask(jedis -> jedis.hgetAll(META));
    }

    @Test
    void verifyReportsTheOwnerAndWritesNothing() {
        assertThat(conversation.ask(verify(MINE))).isEqualTo(Answer.lost(Answer.ABSENT));
        assertThat(redis.keys("*job*")).isEmpty();
        conversation.ask(acquire("job", MINE));
        redis.command("PEXPIRE", KEY, "5000");
        Map<String, String> before = meta();

        assertThat(conversation.ask(verify(MINE))).isEqualTo(Answer.ok(List.of()));
        assertThat(conversation.ask(verify(THEIRS))).isEqualTo(Answer.lost(Answer.OTHER));
        assertThat(meta()).isEqualTo(before);
        assertThat(redis.pttl(KEY)).isLessThanOrEqualTo(5_000);
    }

    @Test
    void forceRemovesAndReportsAnyHolder() {
        conversation.ask(acquire("job", MINE));
        String ends = meta().get("x");

        Answer answer = conversation.ask(forceAll("job"));

        assertThat(answer.outcome()).isEqualTo(Outcome.OK);
        assertThat(answer.holder()).isEqualTo("member-1");
        assertThat(answer.remainingMillis()).isBetween(TTL_MILLIS / 2, TTL_MILLIS);
        assertThat(redis.get(KEY)).isEmpty();
        assertThat(meta())
                .containsKey("c")
                .containsEntry("x", ends)
                .containsEntry("v", Long.valueOf(ends).toString());
    }

    @Test
    void forceRemovesOnlyTheNamedGrant() {
        conversation.ask(acquire("job", MINE));
        String mine = conversation.ask(inspect("job")).present().grant();
        conversation.ask(release("job", MINE));
        conversation.ask(acquire("job", THEIRS));
        Answer theirs = conversation.ask(inspect("job"));

        Answer late = conversation.ask(force(mine));

        assertThat(mine).hasSize(40).isNotEqualTo(theirs.present().grant()).doesNotContain(MINE.value());
        assertThat(theirs.holder()).isEqualTo("member-1");
        assertThat(late.outcome()).isEqualTo(Outcome.HELD);
        assertThat(late.holder()).isEqualTo("member-1");
        assertThat(redis.get(KEY)).contains(THEIRS.value());
        assertThat(conversation.ask(force(mine, theirs.present().grant())).outcome())
                .isEqualTo(Outcome.OK);
        assertThat(redis.get(KEY)).isEmpty();
    }

    @Test
    void forceWritesNothingForAFreeLock() {
        assertThat(conversation.ask(forceAll("job"))).isEqualTo(Answer.lost(Answer.ABSENT));

        assertThat(redis.keys("*job*")).isEmpty();
    }

    @Test
    void theNextGrantReportsTheEndOfTheRemovedOne() {
        conversation.ask(acquire("job", MINE));
        conversation.ask(forceAll("job"));

        Answer next = conversation.askInFull(acquire("job", THEIRS));

        assertThat(next.outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(next.evidence().unreleasedEndMillis())
                .isEqualTo(vanishedMillis())
                .isGreaterThan(nodeMillis());
        assertThat(next.evidence().vanished())
                .as("a loss that concerns other names")
                .isFalse();
    }

    @Test
    void aRemovedHolderLearnsItAfterATakeover() {
        conversation.ask(acquire("job", MINE));
        long fence = conversation.ask(extend("job", MINE, 0)).fences().get(0);
        conversation.ask(forceAll("job"));

        assertThat(conversation.ask(extend("job", MINE, fence))).isEqualTo(Answer.lost(Answer.FORCED));
        conversation.ask(acquire("job", THEIRS));
        assertThat(conversation.ask(extend("job", MINE, fence))).isEqualTo(Answer.lost(Answer.FORCED));
        assertThat(conversation.ask(verify(MINE))).isEqualTo(Answer.lost(Answer.FORCED));
        assertThat(conversation.ask(release("job", MINE))).isEqualTo(Answer.lost(Answer.OTHER));
    }

    @Test
    void forceRecordsTheExpiryOfAForeignKey() {
        redis.command("SET", KEY, "foreign", "PX", "5000");
        long begun = nodeMillis();

        Answer answer = conversation.ask(forceAll("job"));

        assertThat(answer.outcome()).isEqualTo(Outcome.OK);
        assertThat(answer.holder()).isEmpty();
        assertThat(redis.get(KEY)).isEmpty();
        assertThat(vanishedMillis()).isBetween(begun, begun + 5_010);
        assertThat(redis.pttl(META)).isPositive();
        assertThat(conversation.askInFull(acquire("job", THEIRS)).evidence().unreleasedEndMillis())
                .isEqualTo(vanishedMillis());
    }

    @Test
    void aForeignKeyCountsForAtMostMaxTtl() {
        for (String expiry : List.of("", " PX 3600000")) {
            redis.command("SET", (KEY + " foreign" + expiry).split(" "));

            assertThat(conversation.ask(forceAll("job")).outcome()).isEqualTo(Outcome.OK);

            assertThat(vanishedMillis()).isBetween(nodeMillis() + LONGEST_MILLIS / 2, nodeMillis() + LONGEST_MILLIS);
        }
    }

    @Test
    void staleMetadataDoesNotHideAForeignExpiry() {
        conversation.ask(acquire("job", MINE));
        redis.command("DEL", KEY);
        redis.command("HSET", META, "x", "1000");
        redis.command("SET", KEY, "foreign", "PX", "5000");

        conversation.ask(forceAll("job"));

        assertThat(vanishedMillis()).isGreaterThan(nodeMillis());
    }

    private long vanishedMillis() {
        return Long.parseLong(meta().get("v"));
    }

    private long nodeMillis() {
        return redis.ask(jedis -> {
            List<String> time = jedis.time();
            return Long.parseLong(time.get(0)) * 1_000 + Long.parseLong(time.get(1)) / 1_000;
        });
    }

    @Test
    void severalAreRemovedAtOnce() {
        conversation.ask(acquire("a", MINE));
        conversation.ask(acquire("c", THEIRS));

        assertThat(conversation.ask(forceAll("a", "b", "c")).outcome()).isEqualTo(Outcome.OK);

        assertThat(redis.keys("redlock:*")).isEmpty();
    }

    @Test
    void aKeyOfAForeignTypeStopsItBeforeAnythingChanged() {
        conversation.ask(acquire("a", MINE));
        redis.command("LPUSH", "redlock:b", "x");

        assertThat(conversation.ask(forceAll("a", "b")).outcome()).isEqualTo(Outcome.FAILED);

        assertThat(redis.get("redlock:a")).isPresent();
    }

    @Test
    void waitersAreWoken() {
        conversation.ask(acquire("job", MINE));
        conversation.node().watch(Resource.lock("job"));
        conversation.awaitEvent("watching job", 1);

        conversation.ask(forceAll("job"));

        conversation.awaitEvent("released job", 1);
    }

    @Test
    void anotherClusterIsLeftAlone() {
        conversation.ask(acquire("job", MINE));
        try (Conversation stranger = Conversation.with(JedisOptions.builder()
                .nodes(redis.address())
                .clusterId("another")
                .build())) {
            assertThat(stranger.ask(forceAll("job")).outcome()).isEqualTo(Outcome.INELIGIBLE);
            assertThat(stranger.ask(verify(MINE)).outcome()).isEqualTo(Outcome.INELIGIBLE);
        }
        assertThat(redis.get(KEY)).contains(MINE.value());
    }
}
