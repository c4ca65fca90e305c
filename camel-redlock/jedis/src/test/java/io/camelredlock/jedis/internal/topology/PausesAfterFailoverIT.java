// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.jedis.internal.topology.Members.awaitVotes;
import static io.camelredlock.jedis.internal.topology.Members.on;
import static io.camelredlock.jedis.internal.topology.Members.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.Resource;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.Replication;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A replica that has missed a pause becomes the master. */
@Tag("slow")
@Tag("scenario")
final class PausesAfterFailoverIT {

    private static final String KEY = "redlock-node:pauses";

    @TestFactory
    List<DynamicTest> scenarios() {
        return new Scenarios()
                .add("Sentinel", () -> behindSentinels(Takeover.GUARDED))
                .add("Sentinel, with a roll call", () -> behindSentinels(Takeover.ROLL_CALL))
                .add("cluster", this::inCluster)
                .tests();
    }

    private void behindSentinels(Takeover mode) throws Exception {
        try (RedisNodes nodes = RedisNodes.builder().sentinel().start();
                Members members = new Members()) {
            Redlock engine =
                    members.connect(on(nodes.addresses()), Members.options().takeover(mode));
            Callable<Boolean> isInDoubt = () -> engine.pauses().mayHaveForgottenHolder(Resource.leadership("orders"));

            restoresThePause(nodes.replication(), engine, KEY);

            if (mode == Takeover.GUARDED) { // A roll call accounts for the leaders too, and may have ended already.
                patiently().until(isInDoubt);
            }
            patiently().until(() -> !isInDoubt.call());
        }
    }

    private void inCluster() throws Exception {
        try (RedisNodes nodes = RedisClusterIT.cluster();
                Members members = new Members()) {
            restoresThePause(
                    nodes.replication(), members.connect(on(nodes.addresses())), ClusterCell.FIRST.tag() + KEY);
        }
    }

    private static void restoresThePause(Replication replication, Redlock engine, String key) {
        awaitVotes(engine).pauses().start(() -> {});
        RedisNode old = replication.master(0);
        RedisNode replica = replication.replica(0);
        replication.isolate(old);
        engine.pauses().pause("orders", "maintenance", "ann", null);
        assertThat(replica.keys(key)).isEmpty();

        RedisNode promoted = replication.awaitPromotion(old);

        patiently().until(() -> promoted.get(key).orElse("").contains("maintenance"));
    }
}
