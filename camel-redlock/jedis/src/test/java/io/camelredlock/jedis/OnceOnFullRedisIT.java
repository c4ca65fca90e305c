// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.recipes.Once;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redis fills up just as the work of a batch ends. */
@Tag("slow")
final class OnceOnFullRedisIT {

    private static final Duration TTL = Duration.ofSeconds(3);

    @RegisterExtension
    static final RedisNodesExtension REDIS = Engines.nodes(1);

    @RegisterExtension
    final Engines engines = new Engines();

    private final String name = UUID.randomUUID().toString();
    private Redlock worker;
    private Once own;
    private Once other;

    @BeforeEach
    void finishWithoutMarks(RedisNodes nodes) throws Exception {
        worker = engines.connected(nodes, TTL);
        own = new Once(worker, name);
        other = new Once(engines.connected(nodes, TTL), name);
        List<Once.Claim> claims =
                List.of(own.begin("1").orElseThrow(), own.begin("2").orElseThrow());
        nodes.get(0).command("CONFIG", "SET", "maxmemory", "1");

        assertThat(Once.finishAll(claims)).isEqualTo(claims);
        assertThat(worker.leases()).isEqualTo(2);
    }

    @AfterEach
    void makeRoom(RedisNodes nodes) {
        nodes.get(0).command("CONFIG", "SET", "maxmemory", "0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAForgottenKeyRunsAgain(boolean byWorker, RedisNodes nodes) throws Exception {
        (byWorker ? own : other).forget("1");
        Engines.await().until(() -> worker.leases() < 2);
        makeRoom(nodes);

        assertThat(other.begin("2")).isEmpty();
        assertThat(other.begin("1")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clearedKeysRunAgain(boolean byWorker, RedisNodes nodes) throws Exception {
        (byWorker ? own : other).clear();
        Engines.await().until(() -> worker.leases() == 0);
        makeRoom(nodes);

        assertThat(other.begin("1")).isPresent();
    }

    @Test
    void aStopFreesTheKeys(RedisNodes nodes) {
        worker.close();

        assertThat(nodes.get(0).keys("redlock-once:" + name + "*")).isEmpty();
    }
}
