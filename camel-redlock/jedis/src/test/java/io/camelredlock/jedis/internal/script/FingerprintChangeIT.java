// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.jedis.fixture.Unreachable;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The configuration on a node during a change of the node list or of maxTtl (S-N3). */
final class FingerprintChangeIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String CONFIG = "redlock-node:config";
    private static final long LONGEST = 10_000;

    private Conversation before;
    private Conversation during;
    private Conversation after;

    @BeforeEach
    void connect() {
        String old = redis.address() + "," + Unreachable.address();
        String changed = redis.address() + "," + Unreachable.address();
        before = conversation(old, "");
        during = conversation(changed, old);
        after = conversation(changed, "");
    }

    private Conversation conversation(String nodes, String previous) {
        JedisOptionsBuilder options = JedisOptions.builder().nodes(nodes);
        return converse(previous.isEmpty() ? options : options.previousNodes(previous));
    }

    private static Outcome take(Conversation by, String lock) {
        return by.ask(acquire(lock, token(1))).outcome();
    }

    private Optional<String> config() {
        return redis.get(CONFIG);
    }

    @Test
    void aClientWithBothListsIsAcceptedByEither() {
        take(before, "one");
        Optional<String> old = config();

        assertThat(take(during, "two")).isEqualTo(Outcome.GRANTED);
        assertThat(config()).isEqualTo(old);
        assertThat(take(before, "three")).isEqualTo(Outcome.GRANTED);
    }

    @Test
    void aClientWithOnlyTheNewListIsRefused() {
        take(before, "one");

        Answer refused = after.ask(acquire("two", token(1)));

        assertThat(refused.outcome()).isEqualTo(Outcome.INELIGIBLE);
        assertThat(refused.reason()).contains("previousNodes");
    }

    @Test
    void aClientWithBothListsLetsTheOldOneExpire() {
        take(before, "one");
        redis.command("PEXPIRE", CONFIG, Long.toString(LONGEST));

        take(during, "two");

        assertThat(redis.pttl(CONFIG)).isLessThanOrEqualTo(LONGEST);
    }

    @Test
    void aClientWithBothListsIsAMemberOfBoth() {
        take(before, "one");
        before.ask(stand("old"));

        Answer answer = during.ask(stand("both"));

        assertThat(answer.members()).extracting(Answer.Member::id).containsExactlyInAnyOrder("both", "old");
    }

    private static Command stand(String who) {
        return new Command(Verb.STAND, List.of(), List.of(), LONGEST, List.of(), who);
    }

    @Test
    void aRefusedAttemptKeepsItsListAlive() {
        take(before, "one");
        take(during, "two");
        redis.command("PEXPIRE", CONFIG, Long.toString(LONGEST));

        assertThat(before.ask(acquire("two", token(2))).outcome()).isEqualTo(Outcome.HELD);

        assertThat(redis.pttl(CONFIG)).isGreaterThan(2 * LONGEST);
    }

    @Test
    void theNewListTakesOverWhenTheOldOneExpires() {
        take(before, "one");
        redis.command("DEL", CONFIG);

        take(during, "two");

        assertThat(take(after, "three")).isEqualTo(Outcome.GRANTED);
        assertThat(take(before, "four")).isEqualTo(Outcome.INELIGIBLE);
    }

    @Test
    void theLongestTtlIsChangedInTheSameWay() {
        Conversation old = converse(RedlockOptions.builder().maxTtl(Duration.ofSeconds(10)));
        Conversation both = converse(
                RedlockOptions.builder().maxTtl(Duration.ofSeconds(20)).previousMaxTtl(Duration.ofSeconds(10)));
        Conversation next = converse(RedlockOptions.builder().maxTtl(Duration.ofSeconds(20)));

        assertThat(take(old, "one")).isEqualTo(Outcome.GRANTED);
        assertThat(take(both, "two")).isEqualTo(Outcome.GRANTED);
        assertThat(next.ask(acquire("three", token(1))).reason()).contains("previousMaxTtl");
        redis.command("DEL", CONFIG);
        assertThat(take(both, "four")).isEqualTo(Outcome.GRANTED);
        assertThat(take(next, "five")).isEqualTo(Outcome.GRANTED);
        assertThat(take(old, "six")).isEqualTo(Outcome.INELIGIBLE);
    }
}
