// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Unreachable;
import io.camelredlock.jedis.internal.connection.NodeConnection;
import io.camelredlock.jedis.internal.connection.NodeSettings;
import io.camelredlock.jedis.internal.connection.ProblemLog;
import io.camelredlock.jedis.internal.options.NodeAddress;
import io.camelredlock.jedis.internal.script.ScriptCalls;
import io.camelredlock.jedis.internal.script.Scripts;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which refusals of the exchange of notes spoil the next roll call (S-P4). */
final class PeerTakeoverModesIT {

    @Test
    void demotedMasterIsNoObstacleUnlessTheMemberHasJustConnected() {
        try (RedisNodes nodes = RedisNodes.start(1);
                NodeConnection connection =
                        new NodeConnection(NodeAddress.parse("nodes", nodes.addresses()), optionsFor(nodes))) {
            RedisNode server = nodes.get(0);
            PeerSettings peers = peersOf(optionsFor(nodes));
            connection.open();
            peers.compareBeforeVoting(connection, 0);
            server.command("REPLICAOF", "127.0.0.1", Unreachable.port());

            assertThat(peers.compare(connection, 1)).isFalse();
            assertThat(obstacle(peers)).isEmpty();

            peers.compareBeforeVoting(connection, 2);
            assertThat(obstacle(peers)).contains("refused to show the takeover modes");
        }
    }

    private static JedisOptions optionsFor(RedisNodes nodes) {
        return JedisOptions.builder().nodes(nodes.addresses()).build();
    }

    private static PeerSettings peersOf(JedisOptions options) {
        RedlockOptions engine =
                RedlockOptions.builder().takeover(Takeover.ROLL_CALL).build();
        NodeSettings settings = new NodeSettings(options, engine, Runnable::run, Conversation.TICKER);
        return new PeerSettings(
                settings,
                new ScriptCalls(settings, Scripts::of).fingerprints(),
                new ProblemLog("Node", "fails", "works"));
    }

    private static String obstacle(PeerSettings peers) {
        return peers.modes()
                .confirm(0, Duration.ZERO, 0, Duration.ZERO, 3)
                .orElseThrow()
                .rollCallObstacle();
    }
}
