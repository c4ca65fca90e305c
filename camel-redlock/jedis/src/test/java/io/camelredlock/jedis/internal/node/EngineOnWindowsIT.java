// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.node;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.CapturedLog;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.WireProtocol;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The only Redis before 6.0 that the engine accepts. */
@Isolated("reads the log")
@Tag("slow")
@Tag("scenario")
@EnabledOnOs(OS.WINDOWS)
final class EngineOnWindowsIT {

    private static final String WARNING = "for development and tests only";

    @RegisterExtension
    final Engines engines = new Engines();

    @Test
    void locksAndWarnsOnce() {
        try (RedisNodes nodes = RedisNodes.start(1);
                CapturedLog log = new CapturedLog()) {
            Redlock redlock = engines.connected(nodes.addresses(), RedlockOptions.builder());
            assertThat(Engines.hold(redlock, "job").isValid()).isTrue();

            long loads = nodes.get(0).calls("script");
            nodes.get(0).command("CLIENT", "KILL", "TYPE", "normal");
            await().until(() -> nodes.get(0).calls("script") > loads);

            assertThat(log.lines()).filteredOn(line -> line.contains(WARNING)).hasSize(1);
        }
    }

    @Test
    void refusesAWrongLoginWithItsReason() {
        try (RedisNodes nodes = RedisNodes.builder().nodes(1).password("right").start()) {
            String at = nodes.addresses();

            assertRefused(Engines.at(at), "set password");
            assertRefused(Engines.at(at).password("wrong"), "the password is wrong");
            assertRefused(Engines.at(at).password("wrong").passwordOptional(true), "the password is wrong");
            assertRefused(Engines.at(at).username("shop").password("right"), "knows no user names");
            assertRefused(
                    Engines.at(at).username("shop").password("right").passwordOptional(true), "knows no user names");
            assertRefused(Engines.at(at).password("right").protocol(WireProtocol.RESP3), "leave protocol at RESP2");
        }
    }

    private void assertRefused(JedisOptionsBuilder nodes, String reason) {
        Redlock redlock = engines.connect(nodes, RedlockOptions.builder());
        await().untilAsserted(() -> assertThat(
                        Engines.condition(redlock, redlock.nodes().get(0).name()))
                .contains(reason));
    }
}
