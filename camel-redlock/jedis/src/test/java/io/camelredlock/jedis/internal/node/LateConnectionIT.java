// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.testkit.Direction;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A connection that misses votes is replaced soon, however long the ttl is (S-C2). */
@Tag("thorough")
final class LateConnectionIT extends SingleNodeFixture {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private static final Duration TTL = Duration.ofMinutes(2);

    private FaultProxy proxy;
    private Conversation conversation;

    @BeforeEach
    void connect() {
        proxy = newProxy();
        conversation = converse(
                Engines.options().nodes(proxy.address()),
                RedlockOptions.builder()
                        .ttl(TTL)
                        .nodeTimeout(Duration.ofMillis(100))
                        .build());
        conversation.awaitOk();
    }

    @Test
    void aSwallowedReplyBlocksTheNodeForAFewVotesOnly() {
        long connections = proxy.connections();
        conversation.awaitLook(); // otherwise the fault may hit the reply to a check
        proxy.dropReplies(1);
        CompletableFuture<Answer> lost = conversation.send(Conversation.acquire("job", MINE));

        assertThat(Conversation.await(lost).reason()).contains("no answer in time");
        conversation.awaitOk();

        assertThat(proxy.connections()).isEqualTo(connections + 1);
        assertThat(conversation.ask(Conversation.acquire("job", MINE)).outcome())
                .as("the lost reply was that of a grant")
                .isEqualTo(Outcome.GRANTED);
    }

    @Test
    @Tag("slow")
    void aLateConnectionIsReplacedWithBackoff() {
        long connections = proxy.connections();
        proxy.delay(Direction.REPLIES, Duration.ofMillis(400));

        Engines.await().until(() -> proxy.connections() > connections);
        Engines.pass(Duration.ofSeconds(8));

        assertThat(proxy.connections() - connections).as("in more than 8 s").isBetween(1L, 4L);
        proxy.delay(Duration.ZERO);
        Engines.await()
                .until(() -> conversation.ask(Conversation.acquire("job", MINE)).outcome() == Outcome.GRANTED);
    }

    @Test
    void aNodeThatIsFrozenForAMomentKeepsItsConnection() {
        long connections = proxy.connections();
        redis.freeze();
        CompletableFuture<Answer> asked = conversation.send(Conversation.acquire("job", MINE));
        Engines.pass(Duration.ofMillis(500));
        redis.thaw();

        assertThat(Conversation.await(asked).outcome()).isEqualTo(Outcome.GRANTED);
        assertThat(proxy.connections()).isEqualTo(connections);
    }
}
