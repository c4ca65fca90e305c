// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.command;
import static io.camelredlock.jedis.fixture.Conversation.extend;
import static io.camelredlock.jedis.fixture.Conversation.heal;
import static io.camelredlock.jedis.fixture.Conversation.release;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.Release;
import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Answer;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.core.spi.Token;
import io.camelredlock.core.spi.Verb;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.exceptions.JedisDataException;

/** Nodes whose memory is full and that evict nothing refuse new locks, but take nobody's away. */
@Tag("thorough")
class FullMemoryIT {

    private static final Duration TTL = Duration.ofSeconds(2);
    private static final String KEY = "redlock:job";
    private static final Token MINE = token(1);
    private static final Token THEIRS = token(2);

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(3);

    @RegisterExtension
    final Engines engines = new Engines();

    private static void fill(RedisNode node) {
        node.command("CONFIG", "SET", "maxmemory-policy", "noeviction");
        node.command("CONFIG", "SET", "maxmemory", "1");
        assertThatThrownBy(() -> node.command("SET", "more", "x"))
                .isInstanceOf(JedisDataException.class)
                .hasMessageStartingWith("OOM");
    }

    @AfterEach
    void makeRoom(RedisNodes nodes) {
        nodes.forEach(node -> node.command("CONFIG", "SET", "maxmemory", "0"));
    }

    @Test
    void aHeldLockIsExtendedAndReleased(RedisNodes nodes) {
        Redlock redlock = engines.connected(nodes, TTL);
        Lease lease = Engines.hold(redlock, "orders");
        Engines.awaitWhole(nodes, redlock, lease, TTL);
        fill(nodes.get(0));
        fill(nodes.get(1));

        Engines.pass(TTL.multipliedBy(2));

        assertThat(lease.isValid()).isTrue();
        assertThat(nodes.get(0).pttl(Engines.key("orders"))).isPositive();
        assertThat(lease.release()).isEqualTo(Release.RELEASED);
        Engines.assertGone(nodes, Engines.key("orders"));
    }

    @Test
    void anExistingLockSupportsEveryOperation(RedisNodes nodes) {
        RedisNode node = nodes.get(0);
        List<Resource> job = List.of(Resource.lock("job"));
        try (Conversation conversation = Conversation.with(node.address())) {
            conversation.ask(acquire("job", MINE));
            conversation.ask(acquire("other", MINE));
            node.command("PEXPIRE", KEY, "3000");
            fill(node);

            assertThat(conversation.ask(extend("job", MINE, 0)).outcome()).isEqualTo(Outcome.OK);
            assertThat(node.pttl(KEY)).isGreaterThan(5_000);
            assertThat(conversation
                            .ask(command(Verb.MINT, job, List.of(MINE), List.of(0L)))
                            .outcome())
                    .isEqualTo(Outcome.OK);
            assertThat(conversation.ask(acquire("job", THEIRS)).outcome()).isEqualTo(Outcome.HELD);
            assertThat(conversation
                            .ask(command(Verb.ADOPT, job, List.of(THEIRS, MINE), List.of(0L)))
                            .outcome())
                    .isEqualTo(Outcome.GRANTED);
            assertThat(conversation
                            .ask(command(Verb.FORCE, job, List.of(), List.of()))
                            .outcome())
                    .isEqualTo(Outcome.OK);
            assertThat(conversation.ask(extend("job", THEIRS, 0))).isEqualTo(Answer.lost(Answer.FORCED));
            assertThat(conversation.ask(release("other", MINE)).outcome()).isEqualTo(Outcome.OK);
            assertThat(node.keys("redlock:*")).isEmpty();
        }
    }

    @Test
    void aNewLockIsRefusedAndNothingIsWritten(RedisNodes nodes) {
        RedisNode node = nodes.get(0);
        try (Conversation conversation = Conversation.with(node.address())) {
            conversation.awaitOk();
            fill(node);

            assertThat(conversation.ask(acquire("job", MINE)).reason()).contains("out of memory");
            assertThat(conversation.ask(heal("job", MINE, 0)).reason()).contains("out of memory");

            assertThat(node.keys("*job*")).isEmpty();
        }
    }
}
