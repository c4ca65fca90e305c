// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.exchange.outage;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * What happens to the only Redis. Each event outlasts all deadlines, and so ends each term, and each lease whose work
 * asks for it.
 */
enum Event {
    HANG,
    RESTART,
    ADDRESS,
    SENTINEL;

    private static final Duration HANGS_FOR = Duration.ofSeconds(12);

    /** The servers of one event. */
    static final class Scene implements AutoCloseable {

        private final Event event;
        private final RedisNodes servers;
        private final FaultProxy address;

        Scene(Event event) {
            this.event = event;
            servers = switch (event) {
                case SENTINEL ->
                    RedisNodes.builder().sentinel().failureTimeout(HANGS_FOR).start();
                case ADDRESS ->
                    RedisNodes.builder()
                            .nodes(2)
                            .arguments("--repl-diskless-sync-delay", "0")
                            .start();
                default -> RedisNodes.start(1);
            };
            RedisNode master = servers.get(0);
            address = master.newProxy();
            if (event == ADDRESS) {
                servers.get(1).command("REPLICAOF", master.host(), "" + master.port());
                await().atMost(PATIENCE.multipliedBy(3))
                        .until(() -> master.info("slave0").contains("online"));
            }
        }

        String nodes() {
            return event == ADDRESS ? address.address() : servers.addresses();
        }

        /** Runs the action once the leases are bound to end, and before Redis grants new ones. */
        void play(Callable<?> meanwhile) throws Exception {
            RedisNode master = servers.get(0);
            long began = System.nanoTime();
            switch (event) {
                case HANG -> master.freeze();
                case RESTART, SENTINEL -> master.kill();
                case ADDRESS -> {
                    master.command("FAILOVER");
                    await().atMost(PATIENCE.multipliedBy(3))
                            .until(() -> servers.get(1).info("role").equals("master"));
                }
            }
            meanwhile.call();
            switch (event) {
                case HANG -> {
                    TimeUnit.NANOSECONDS.sleep(began + HANGS_FOR.toNanos() - System.nanoTime());
                    master.thaw();
                }
                case RESTART -> master.restartEmpty();
                case ADDRESS -> address.moveTo(servers.get(1));
                case SENTINEL -> {} // The Sentinels promote the replica.
            }
        }

        @Override
        public void close() {
            address.close();
            servers.close();
        }
    }
}
