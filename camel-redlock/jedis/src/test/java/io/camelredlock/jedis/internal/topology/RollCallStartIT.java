// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Starts of members (S-P8) and of their only server, with {@code takeover=rollCall} and an address that never moves.
 */
@Tag("slow")
final class RollCallStartIT {

    @RegisterExtension
    final Engines engines = new Engines();

    private Redlock start(RedisNodes nodes) {
        return engines.connect(
                Engines.at(nodes.addresses()).addressLag(Duration.ZERO),
                RedlockOptions.builder().takeover(Takeover.ROLL_CALL));
    }

    @Test
    void eachMemberOfARollingDeploymentGetsItsFirstFreeLock() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            Redlock running = start(nodes);
            Engines.hold(running, "first");
            for (int member = 0; member < 3; member++) {
                Redlock next = start(nodes);

                assertThat(next.tryAcquire("free-" + member)).isPresent();

                running.close();
                running = next;
            }
        }
    }

    @Test
    void memberStartsWithoutRedisAndKeepsAnInterrupt() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            nodes.get(0).kill();

            Redlock member = start(nodes);
            Thread.currentThread().interrupt();
            start(nodes);

            assertThat(Thread.interrupted()).isTrue();
            assertThatThrownBy(() -> member.tryAcquire("free")).isInstanceOf(QuorumUnreachableException.class);
        }
    }

    /** Three starts that each waited for an admission would take 9 s. */
    @Test
    void startDoesNotWaitForARedisThatRefusesTheMember() {
        try (RedisNodes nodes = RedisNodes.start(2)) {
            nodes.get(0).kill();
            List<JedisOptionsBuilder> refused = List.of(
                    Engines.at(nodes.get(0).address()),
                    Engines.at(nodes.get(1).address()).username("nobody").password("wrong"));

            for (JedisOptionsBuilder redis : refused) {
                long start = System.nanoTime();
                IntStream.range(0, 3).forEach(_ -> engines.connect(redis, RedlockOptions.builder()));
                assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(8));
            }
        }
    }

    @Test
    void callerWithFewAttemptsDoesNotWaitItsWholeTimeoutForRedis() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            nodes.get(0).kill();
            Redlock member = start(nodes);

            assertThat(member.acquireAsync(
                            member.request("free").timeout(Duration.ofHours(1)).retryCount(1)))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withCauseInstanceOf(QuorumUnreachableException.class);
        }
    }

    /** The takeover wait would outlast the lease. */
    @Test
    void leaseAndNewLocksGoOnAfterARestartWithData() {
        try (RedisNodes nodes = RedisNodes.start(1)) {
            Redlock member = start(nodes);
            Lease held = Engines.hold(member, "job");
            nodes.get(0).command("SAVE");
            nodes.get(0).kill();
            nodes.get(0).restart();

            Engines.hold(member, "free");

            assertThat(held.extend(member.options().ttl())).isPositive();
        }
    }
}
