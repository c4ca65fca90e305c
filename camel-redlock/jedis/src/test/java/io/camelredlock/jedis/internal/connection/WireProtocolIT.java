// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.connection;

import static io.camelredlock.jedis.fixture.Conversation.acquire;
import static io.camelredlock.jedis.fixture.Conversation.token;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Resource;
import io.camelredlock.core.spi.Outcome;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.WireProtocol;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.SingleNodeFixture;
import io.camelredlock.jedis.fixture.Unreachable;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each connection uses the configured protocol, and the engine reads INFO in both. */
final class WireProtocolIT extends SingleNodeFixture {

    private static final String SECRET = "open-sesame";

    @RegisterExtension
    static final RedisNodesExtension REDIS =
            RedisNodesExtension.of(RedisNodes.builder().nodes(1).password(SECRET));

    @ParameterizedTest
    @EnumSource
    void bothConnectionsUseTheConfiguredProtocol(WireProtocol protocol) {
        try (Conversation conversation = converse(options(protocol).password(SECRET))) {
            assertThat(conversation.ask(acquire("job", token(1))).outcome()).isEqualTo(Outcome.GRANTED);
            conversation.node().watch(Resource.lock("job"));
            conversation.awaitEvent("watching job", 1);

            assertThat(redis.command("CLIENT", "LIST").toString().lines())
                    .filteredOn(line -> line.contains("name=" + protocol + " "))
                    .hasSize(2)
                    .allMatch(line -> line.contains(protocol == WireProtocol.RESP3 ? "resp=3" : "resp=2"));
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("servers")
    void reportsAWrongPasswordInBothProtocols(WireProtocol protocol) {
        try (Conversation conversation = converse(options(protocol).password("knock-knock"))) {
            assertThat(conversation.ask(acquire("job", token(1))).reason())
                    .contains("authentication failed")
                    .doesNotContain("knock-knock");
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("servers")
    void detectsAReplicaInBothProtocols(WireProtocol protocol) {
        redis.command("REPLICAOF", "127.0.0.1", Unreachable.port());
        try (Conversation conversation = converse(options(protocol).password(SECRET))) {
            conversation.awaitCondition("it is a replica");
        } finally {
            redis.command("REPLICAOF", "NO", "ONE");
        }
    }

    private JedisOptionsBuilder options(WireProtocol protocol) {
        return JedisOptions.builder()
                .nodes(redis.address())
                .clientName(protocol.name())
                .protocol(protocol);
    }
}
