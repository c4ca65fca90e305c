// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Metrics;
import io.camelredlock.jedis.JedisRedlock;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The engine's own load must not make it distrust the clocks of the nodes (S-T4). */
@Tag("thorough")
final class BurstIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(5);

    @Test
    void aThousandLocksAtOnceNeedNoTakeoverWait(RedisNodes nodes) {
        AtomicInteger waits = new AtomicInteger();
        Metrics metrics = new Metrics() {
            @Override
            public void takeoverWait(boolean held, long nanos) {
                waits.incrementAndGet();
            }
        };
        try (Redlock redlock = JedisRedlock.connect(
                Engines.at(nodes.addresses()).build(),
                RedlockOptions.defaults(),
                Thread::new,
                Runnable::run,
                metrics)) {
            Engines.connected(redlock);

            List<CompletableFuture<Optional<Lease>>> leases = IntStream.range(0, 1_000)
                    .mapToObj(lock -> redlock.acquireAsync(redlock.request("job-" + lock)))
                    .toList();

            assertThat(leases).allSatisfy(lease -> assertThat(lease.join()).isPresent());
            assertThat(waits).hasValue(0);
        }
    }
}
