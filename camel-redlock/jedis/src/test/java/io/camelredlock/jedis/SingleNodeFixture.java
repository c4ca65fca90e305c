// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.RedlockOptionsBuilder;
import io.camelredlock.core.Token;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The set-up of tests that send commands to one node. A subclass registers the {@code RedisNodesExtension}. */
abstract class SingleNodeFixture {

    static final Token MINE = Conversation.token(1);
    static final Token THEIRS = Conversation.token(2);

    private final List<Conversation> conversations = new ArrayList<>();
    private RedisNodes nodes;
    RedisNode redis;

    @BeforeEach
    final void findNode(RedisNodes started) {
        nodes = started;
        redis = started.get(0);
    }

    @AfterEach
    final void closeConversations() {
        conversations.forEach(Conversation::close);
    }

    /** Starts a proxy to the node. It closes with the node. */
    final FaultProxy newProxy() {
        return nodes.links().to(0);
    }

    /** Connects to the node until the end of the test, with a maxTtl that equals the ttl of the commands. */
    final Conversation converse() {
        return converse(RedlockOptions.builder().maxTtl(Duration.ofMillis(Conversation.TTL_MILLIS)));
    }

    final Conversation converse(RedlockOptionsBuilder engine) {
        return converse(Engines.options().nodes(redis.address()), engine.build());
    }

    final Conversation converse(JedisOptionsBuilder options) {
        return converse(options, RedlockOptions.defaults());
    }

    final Conversation converse(JedisOptionsBuilder options, RedlockOptions engine) {
        Conversation conversation = Conversation.with(options.build(), engine);
        conversations.add(conversation);
        return conversation;
    }
}
