// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.jedis.internal.data;

import static io.camelredlock.jedis.fixture.Engines.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.jedis.JedisOptionsBuilder;
import io.camelredlock.jedis.fixture.Engines;
import io.camelredlock.testkit.RedisNodes;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The only Redis before 6.0 that the engine accepts. */
@Tag("slow")
@Tag("scenario")
final class RedisForWindowsIT {

    private static final Map<String, String> AS_PORT =
            Map.of("redis_version", "redis_version:5.0.9", "os", "os:Windows");

    @RegisterExtension
    final Engines engines = new Engines();

    /** The kit runs no Sentinels on Windows, so a proxy lets another Redis report that it is the port. */
    @Test
    void onlyAPlainAddressLeadsToIt() throws IOException {
        try (RedisNodes nodes = RedisNodes.start(1);
                InfoMask port = new InfoMask(nodes.get(0), AS_PORT);
                RedisNodes watched = RedisNodes.builder()
                        .sentinel()
                        .sentinelConfig(
                                "sentinel monitor port " + port.address().replace("localhost:", "127.0.0.1 ") + " 2")
                        .start()) {
            assertRefused(Engines.at(watched.addresses().replaceFirst("#.*", "#port")), "is too old: 6.0 or later");

            assertThat(Engines.hold(engines.connected(port.address(), RedlockOptions.builder()), "job")
                            .isValid())
                    .isTrue();
        }
    }

    private void assertRefused(JedisOptionsBuilder nodes, String reason) {
        Redlock redlock = engines.connect(nodes, RedlockOptions.builder());
        await().untilAsserted(() -> assertThat(
                        Engines.condition(redlock, redlock.nodes().get(0).name()))
                .contains(reason));
    }
}
