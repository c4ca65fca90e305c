// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.manual.production;

import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;

/** Starts a master, a replica and three Sentinels with the manual's {@code failover-timeout}. */
public final class Sentinels {

    private Sentinels() {}

    public static RedisNodes downAfter(int seconds) {
        return RedisNodes.builder()
                .sentinel()
                .failureTimeout(Duration.ofSeconds(seconds))
                .sentinelConfig("sentinel failover-timeout mymaster 10000")
                .start();
    }
}
