// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The engine predicts the waits that the manual lists. It asks no server, so a plain one can stand in for any. */
class FailoverWaitIT {

    @ParameterizedTest
    @CsvSource({
        "NODES, 1, , GUARDED, 100",
        "NODES, 1, PT10S, GUARDED, 50",
        "NODES, 1, PT0S, GUARDED, 20",
        "NODES, 1, , CLASSIC, 0",
        "NODES, 3, , GUARDED, 20",
        "redis-sentinel://NODES#main, 3, , GUARDED, 20"
    })
    void onlyASingleAddressAddsItsLag(String url, int servers, @Nullable Duration lag, Takeover mode, long seconds) {
        try (RedisNodes nodes = RedisNodes.start(servers);
                Redlock redlock = JedisRedlock.connect(
                        JedisOptions.builder()
                                .nodes(url.replace("NODES", nodes.addresses()))
                                .addressLag(lag)
                                .build(),
                        RedlockOptions.builder().takeover(mode).build())) {
            assertThat(redlock.failoverWait().toSeconds()).isEqualTo(seconds);
        }
    }
}
