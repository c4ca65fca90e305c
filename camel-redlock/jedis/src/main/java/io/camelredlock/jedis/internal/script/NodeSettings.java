// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.script;

import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.Ticker;
import io.camelredlock.jedis.JedisOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The settings of one node.
 *
 * @param jedis how to reach the server
 * @param engine the options of the engine
 * @param threads runs the node's loops until it is closed
 * @param ticker the clock
 * @param scheme the version of keys and scripts (S-N3)
 * @param cellTag the hash tag of the node's cell in a Redis Cluster; otherwise empty
 */
public record NodeSettings(
        JedisOptions jedis, RedlockOptions engine, Executor threads, Ticker ticker, int scheme, String cellTag) {

    private static final Duration SHORTEST_READ_TIMEOUT = Duration.ofSeconds(1);

    /** Shorter than one second, the shortest idle timeout that Redis allows. */
    private static final Duration LONGEST_CHECK_PERIOD = Duration.ofMillis(800);

    private static final Duration LONGEST_FAREWELL = Duration.ofMillis(500);

    public NodeSettings {
        if (jedis.proxy()) {
            ProxyRules.check(engine);
        }
    }

    public NodeSettings(JedisOptions jedis, RedlockOptions engine, Executor threads, Ticker ticker) {
        this(jedis, engine, threads, ticker, Fingerprint.SCHEME, "");
    }

    public NodeSettings inCell(String tag) {
        return new NodeSettings(jedis, engine, threads, ticker, scheme, tag);
    }

    public Keys keys() {
        return new Keys(jedis.keyPrefix(), cellTag);
    }

    Fingerprint fingerprint() {
        return fingerprint(jedis.clusterId(), engine.maxTtl());
    }

    /** The fingerprints of clients that a rolling update has not yet reached. */
    List<Fingerprint> otherFingerprints() {
        return Stream.of(
                        fingerprint(ClusterId.previous(jedis), engine.previousMaxTtl()),
                        fingerprint(ClusterId.previous(jedis), engine.maxTtl()),
                        fingerprint(jedis.clusterId(), engine.previousMaxTtl()),
                        fingerprint())
                .flatMap(Fingerprint::withPreviousScheme)
                .filter(other -> !other.equals(fingerprint()))
                .distinct()
                .toList();
    }

    private Fingerprint fingerprint(String clusterId, Duration maxTtl) {
        return new Fingerprint(clusterId, scheme, maxTtl.toMillis(), engine.driftFactor());
    }

    /** Whether replies must show that the server kept its data and a steady clock. */
    public boolean wantsEvidence() {
        return engine.takeover() != Takeover.CLASSIC;
    }

    /** The longest wait for a reply (S-C2). */
    public int readTimeoutMillis() {
        return (int)
                Math.min(Math.max(engine.ttl().toMillis() / 2, SHORTEST_READ_TIMEOUT.toMillis()), Integer.MAX_VALUE);
    }

    /** The time between two checks of the server. */
    public long checkPeriodNanos() {
        return Math.min(engine.shortestMaxTtl().toNanos() / 4, LONGEST_CHECK_PERIOD.toNanos());
    }

    /** A slower reply cannot measure the server's clock. */
    public long slowestLookNanos() {
        return engine.slowestLook().toNanos();
    }

    /** The target for the duration of a batch. */
    public long slowestBatchNanos() {
        return wantsEvidence() ? slowestLookNanos() : nodeTimeoutNanos();
    }

    /** A node refuses acquisitions while a reply is this late. */
    public long nodeTimeoutNanos() {
        return engine.nodeTimeout().toNanos();
    }

    /** How long a closing node may keep delivering queued calls. */
    public long farewellNanos() {
        return Math.min(nodeTimeoutNanos(), LONGEST_FAREWELL.toNanos());
    }
}
