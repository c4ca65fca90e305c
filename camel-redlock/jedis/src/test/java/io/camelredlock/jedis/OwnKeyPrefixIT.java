// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.QuorumUnreachableException;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.testkit.NodeLinks;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications with a key prefix of their own, on the test kit's nodes and beside each other. */
@Tag("thorough")
final class OwnKeyPrefixIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    /** The first case runs twice, because the nodes are emptied in between. */
    @ParameterizedTest
    @CsvSource({"shop:, 0", "shop:, 0", "'', 0", "{a}b, 0", "redlock:, 2", "shop:, 2"})
    void theFirstLockDoesNotWait(String prefix, int database, RedisNodes nodes) throws Exception {
        assertLocks(on(nodes.addresses()).keyPrefix(prefix).database(database));
    }

    /** A Spring context, and so its engine, outlives the test for which the extension empties the nodes. */
    @ParameterizedTest
    @CsvSource({"depot:, 0", "redlock:, 3"})
    void anEngineThatOutlivesItsTestDoesNotWaitInTheNext(String prefix, int database, RedisNodes nodes)
            throws Exception {
        JedisOptions options =
                on(nodes.addresses()).keyPrefix(prefix).database(database).build();
        try (Redlock redlock = JedisRedlock.connect(options, RedlockOptions.defaults())) {
            acquire(redlock).close();

            for (int laterTest = 0; laterTest < 2; laterTest++) {
                nodes.recover();

                assertThatNoException().isThrownBy(() -> acquire(redlock).close());
            }
        }
    }

    /**
     * After any other loss of the data, the engine would restore the keys of its leases. The delay gives it time for
     * that.
     */
    @ParameterizedTest
    @CsvSource({"depot:, true", "redlock:, true", "redlock:, false"})
    void aLockThatATestHasKeptIsFreeInTheNext(String prefix, boolean autoExtend, RedisNodes nodes) throws Exception {
        NodeLinks links = nodes.links();
        JedisOptions options = on(links.addresses()).keyPrefix(prefix).build();
        try (Redlock redlock = JedisRedlock.connect(options, RedlockOptions.defaults())) {
            Lease kept = redlock.acquire(redlock.request("order").autoExtend(autoExtend))
                    .orElseThrow();

            nodes.recover();
            links.delay(Duration.ofMillis(30));

            acquire(redlock, "other").close(); // The engine now knows that Redis is empty.
            assertThatThrownBy(() -> kept.extend(redlock.options().ttl())).isInstanceOf(LeaseLostException.class);
            assertThatNoException().isThrownBy(() -> acquire(redlock).close());
        }
    }

    @Test
    void theFirstLockDoesNotWaitBehindALink(RedisNodes nodes) throws Exception {
        assertLocks(on(nodes.links().addresses()).keyPrefix("shop:"));
    }

    @Test
    @Tag("slow")
    @Tag("scenario")
    void theFirstLockDoesNotWaitInACluster() throws Exception {
        try (RedisNodes cluster = RedisNodes.builder().cluster().start()) {
            assertLocks(on(cluster.addresses()).keyPrefix("shop:"));
        }
    }

    @Test
    void aLostMarkerStillMakesTheNextHolderWait(RedisNodes nodes) throws Exception {
        JedisOptionsBuilder shop = on(nodes.addresses()).keyPrefix("shop:");
        assertLocks(shop);
        assertThat(nodes.get(0).command("DEL", "shop-node:marker")).isEqualTo(1L);

        assertThatThrownBy(() -> assertLocks(shop)).isInstanceOf(TakeoverPendingException.class);
    }

    @Test
    void unknownNodesStillMakeTheFirstHolderWait() {
        RedisNodes.Builder unknown =
                RedisNodes.builder().backend(RedisBackend.EMBEDDED).nodes(1).unknown();
        try (RedisNodes nodes = unknown.start()) {
            assertThatThrownBy(() -> assertLocks(on(nodes.addresses()).keyPrefix("shop:")))
                    .isInstanceOf(TakeoverPendingException.class);
        }
    }

    @Test
    void aSecondApplicationIsToldToSetAKeyPrefixAndThenWorks(RedisNodes nodes) throws Exception {
        try (Redlock shop = JedisRedlock.connect(on(nodes.addresses()).build(), RedlockOptions.defaults());
                Lease held = acquire(shop)) {
            JedisOptionsBuilder billing = on(nodes.addresses()).clusterId("billing");

            assertThatThrownBy(() -> assertLocks(billing))
                    .isInstanceOf(QuorumUnreachableException.class)
                    .hasMessageContainingAll(
                            "another application", "its own keyPrefix", "align the settings", "stop all members first");
            assertLocks(billing.keyPrefix("redlock-billing:"));
            assertThat(held.isValid()).isTrue();
        }
    }

    private static JedisOptionsBuilder on(String nodes) {
        return JedisOptions.builder().nodes(nodes);
    }

    private static void assertLocks(JedisOptionsBuilder options) throws InterruptedException {
        try (Redlock redlock = JedisRedlock.connect(options.build(), RedlockOptions.defaults());
                Lease lease = acquire(redlock)) {
            assertThat(lease.isValid()).isTrue();
        }
    }

    /** A few attempts cover a slow connection. A takeover wait lasts longer than the timeout, and fails the call. */
    private static Lease acquire(Redlock redlock) throws InterruptedException {
        return acquire(redlock, "order");
    }

    private static Lease acquire(Redlock redlock, String name) throws InterruptedException {
        return redlock.acquire(
                        redlock.request(name).timeout(Duration.ofSeconds(10)).retryCount(4))
                .orElseThrow();
    }
}
