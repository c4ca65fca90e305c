// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.spi.ClockSample;
import io.camelredlock.core.spi.Command;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.fixture.Conversation;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.jedis.fixture.RecordedBatch;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Jedis sends a large batch in parts, and none of them makes a node's clock look wrong. */
final class FullBatchIT {

    /** The size of Jedis' output buffer. */
    private static final int BUFFER_BYTES = 8192;

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    /** The wall clock, which the nodes share. Each reading pauses first. */
    private static Ticker slow() {

        return new Ticker() {
            @Override
            public long nanos() {
                Engines.pass(Duration.ofMillis(50));
                return wallMillis() * 1_000_000;
            }

            @Override
            public long wallMillis() {
                return System.currentTimeMillis();
            }
        };
    }

    @Test
    void noCommandSeemsToRunBeforeItWasSent(RedisNodes nodes) {
        try (FaultProxy proxy = nodes.get(0).newProxy()) {
            Command[] commands = IntStream.range(0, 250)
                    .mapToObj(i -> Conversation.acquire("job-" + i, Conversation.token(i)))
                    .toArray(Command[]::new);
            RecordedBatch batch = new RecordedBatch(proxy.address(), slow(), commands);

            batch.run();

            assertThat(proxy.requestBytes()).as("more than one buffer").isGreaterThan(BUFFER_BYTES);
            assertThat(batch.answers().stream()
                            .map(answer -> answer.evidence().clock().sentNanos())
                            .distinct())
                    .as("one time of sending for each script call")
                    .hasSize(3);
            assertThat(batch.answers()).allSatisfy(answer -> {
                ClockSample clock = answer.evidence().clock();
                assertThat(clock.nodeMillis())
                        .isBetween(clock.sentNanos() / 1_000_000, clock.receivedNanos() / 1_000_000);
            });
        }
    }
}
