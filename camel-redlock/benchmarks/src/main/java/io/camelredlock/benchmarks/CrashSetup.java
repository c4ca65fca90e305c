// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.benchmarks;

import io.camelredlock.benchmarks.routes.RouteMember.Service;
import io.camelredlock.testkit.RedisNodes;
import java.time.Duration;

/** The servers and options in the manual's table "A quicker takeover after a crash". */
enum CrashSetup {
    SENTINEL_5_S_TTL_20_S(Service.REDLOCK_FAILOVER_PRESET, 5),
    SENTINEL_5_S_TTL_12_S(Service.REDLOCK_PRESET_TTL_12_S, 5),
    SENTINEL_3_S_TTL_9_S(Service.REDLOCK_PRESET_TTL_9_S, 3),
    THREE_MASTERS_TTL_3_S(Service.REDLOCK_TTL_3_S, 0),
    /** The control: this ttl is too short for these Sentinels. */
    SENTINEL_5_S_TTL_9_S(Service.REDLOCK_PRESET_TTL_9_S, 5);

    private final Service service;
    private final Duration downAfter;

    CrashSetup(Service service, int downAfterSeconds) {
        this.service = service;
        this.downAfter = Duration.ofSeconds(downAfterSeconds);
    }

    boolean hasSentinels() {
        return !downAfter.isZero();
    }

    RedisNodes startServers() {
        if (!hasSentinels()) {
            return RedisNodes.start(3);
        }
        return RedisNodes.builder()
                .sentinel()
                .failureTimeout(downAfter)
                .sentinelConfig("sentinel failover-timeout mymaster 10000")
                .start();
    }

    RouteGroup newGroup(RedisNodes servers) {
        return new RouteGroup(name(), service, 1, servers.addresses());
    }
}
