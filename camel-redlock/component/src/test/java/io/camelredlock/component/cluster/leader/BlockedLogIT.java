// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.core.ElectionListener;
import io.camelredlock.core.LeaderElection;
import io.camelredlock.core.Loss;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Resource;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.testkit.JvmProcess;
import io.camelredlock.testkit.RedisNodes;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The log blocks at the warning of a lost lease, as a full pipe does. A leader that never hears of the loss works on.
 */
@Tag("slow")
@Tag("scenario")
final class BlockedLogIT {

    @ParameterizedTest
    @ValueSource(strings = {"outage", "delete", "force", "checkpoint"})
    void theListenerHearsOfALostTermAndFindsItEnded(String way) {
        List<String> lines = new CopyOnWriteArrayList<>();
        try (RedisNodes redis = RedisNodes.start(1);
                JvmProcess member = JvmProcess.of(Member.class)
                        .jvmOptions("-Dorg.slf4j.simpleLogger.log.io.camelredlock.core.internal.lease.HeldLease=warn")
                        .arguments(redis.addresses(), way)
                        .onLine(lines::add)
                        .start()) {
            await().until(() -> !member.isAlive() || lines.contains("leads"));

            if (way.equals("outage")) {
                redis.get(0).kill();
            } else if (way.equals("delete")) {
                redis.get(0).command("DEL", "redlock-leader:orders");
            }

            await().untilAsserted(() -> assertThat(lines)
                    .containsExactlyInAnyOrder("leads", "the log blocks", "lost: leads false, token false, leases 0"));
        }
    }

    /** Leads, and then causes those losses that need its engine. */
    public static final class Member {

        private Member() {}

        public static void main(String[] arguments) throws InterruptedException {
            blockLogAtLoss();
            Redlock engine = JedisRedlock.connect(
                    JedisOptions.builder().nodes(arguments[0]).build(),
                    RedlockOptions.builder().ttl(Duration.ofSeconds(4)).build());
            LeaderElection election = engine.election("orders", new ElectionListener() {
                @Override
                public void lost(LeaderElection ended, Loss loss) {
                    System.out.println("lost: leads " + ended.isLeader() + ", token "
                            + ended.heldFencingToken().isPresent() + ", leases " + engine.leases());
                }
            });
            election.start();
            await().forever().until(election::isLeader);
            System.out.println("leads");
            if (arguments[1].equals("force")) {
                engine.forceRelease(Resource.leadership("orders"));
            } else if (arguments[1].equals("checkpoint")) {
                engine.beforeCheckpoint();
            }
            Thread.currentThread().join();
        }

        private static void blockLogAtLoss() {
            System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8) {
                @Override
                public void println(String line) {
                    if (line.matches(".*WARN.*Lease on .*orders.* lost: .*")) {
                        System.out.println("the log blocks");
                        new CompletableFuture<>().join();
                    }
                }
            });
        }
    }
}
