// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.upgrade;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Answer;
import io.camelredlock.core.Outcome;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.PassiveSession;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A rolling update to the next version of the keys and scripts (S-N3). */
final class SchemeUpgradeIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final String CONFIG = "redlock-node:config";

    private final Map<Integer, PassiveSession> members = new HashMap<>();
    private RedisNode redis;

    @BeforeEach
    void find(RedisNodes nodes) {
        redis = nodes.get(0);
    }

    @AfterEach
    void disconnect() {
        members.values().forEach(PassiveSession::close);
    }

    private Answer take(int scheme, String lock) {
        return members.computeIfAbsent(scheme, this::connect).ask(acquire(lock, token(scheme)));
    }

    private PassiveSession connect(int scheme) {
        JedisOptions options = JedisOptions.builder().nodes(redis.address()).build();
        return new PassiveSession(
                new NodeSettings(options, RedlockOptions.defaults(), Runnable::run, Conversation.TICKER, scheme, ""));
    }

    @Test
    void bothReleasesTakeLocksAndSeeEachOthers() {
        assertThat(take(1, "one").outcome()).isEqualTo(Outcome.GRANTED);
        String old = redis.get(CONFIG).orElseThrow();

        assertThat(take(2, "two").outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(take(2, "one").outcome()).isEqualTo(Outcome.HELD);
        assertThat(take(1, "two").outcome()).isEqualTo(Outcome.HELD);
        assertThat(take(1, "three").outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(redis.get(CONFIG)).as("only its owner renews it").contains(old);
    }

    @Test
    void theNewSchemeTakesOverAfterTheLastOldClient() {
        take(1, "one");
        redis.command("DEL", CONFIG); // simulates its expiry

        assertThat(take(2, "two").outcome()).isEqualTo(Outcome.GRANTED);

        Answer late = take(1, "three");
        assertThat(late.outcome()).isEqualTo(Outcome.INELIGIBLE);
        assertThat(late.reason()).contains("scheme version 2 (here 1)").contains("leave out no release");
    }

    @Test
    void refusesAMemberThatSkippedAScheme() {
        take(1, "one");

        assertThat(take(3, "two").outcome()).isEqualTo(Outcome.INELIGIBLE);
    }
}
