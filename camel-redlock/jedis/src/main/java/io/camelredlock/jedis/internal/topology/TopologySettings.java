// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.topology;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.spi.Ticker;
import io.camelredlock.jedis.JedisOptions;
import io.camelredlock.jedis.internal.connection.CredentialsSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * The settings that the locators of one engine share.
 *
 * @param jedis the options of the connections
 * @param engine the options from which the periods follow
 * @param threads runs the background checks
 * @param ticker the engine's clock
 * @param credentials the credentials of the data nodes
 */
public record TopologySettings(
        JedisOptions jedis, RedlockOptions engine, Executor threads, Ticker ticker, CredentialsSource credentials) {

    private static final Duration LONGEST_WITNESS_PERIOD = Duration.ofSeconds(5);

    /** The pause between two questions to one Sentinel or cluster node (S-M1). */
    Duration witnessPeriod() {
        return Collections.min(List.of(engine.ttl().dividedBy(8), LONGEST_WITNESS_PERIOD));
    }

    /** Now, on a clock that leaves out possible steps of the wall clock. Waits use it. */
    long steadyNow() {
        return ticker.nanos() - ticker.doubtfulNanos();
    }

    long now() {
        return ticker.nanosNotAhead();
    }
}
