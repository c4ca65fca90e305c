// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static io.camelredlock.component.fixture.TestMember.TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.Internals;
import io.camelredlock.component.ManagedRedlockService;
import io.camelredlock.component.RedlockClusterView;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.camel.console.DevConsole;
import org.apache.camel.console.DevConsole.MediaType;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheck.State;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.support.PluginHelper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** All reports name the cause when the nodes answer but cannot grant. */
@Tag("thorough")
final class FullNodesIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    private TestMember member;

    @BeforeEach
    void createMember(RedisNodes nodes) {
        member = TestMember.of(nodes, "a").withShortTtl();
        member.service.setHealthCheckMode("readiness");
        member.context.getRegistry().bind("meters", meters);
    }

    @Test
    void healthConsoleJmxAndMetersAgreeThatNobodyCanLead(RedisNodes nodes) throws Exception {
        setMemory(nodes, "1");
        try (TestMember a = member.start()) {
            RedlockClusterView view = a.view("orders");

            await().until(() -> health().getState() == State.DOWN);
            await().during(TTL).untilAsserted(this::assertAllSayThatNodesAreFull);
            assertThat(view.getLocalMember().isLeader()).isFalse();

            setMemory(nodes, "0");
            TestMember.awaitLeader(view);
            await().until(() -> health().getState() == State.UP);
            assertThat(meters.get("redlock.quorum").gauge().value()).isEqualTo(1);
        }
    }

    private void assertAllSayThatNodesAreFull() {
        DevConsole console = PluginHelper.getDevConsoleResolver(member.context).resolveDevConsole("redlock");
        ManagedRedlockService managed = Internals.mbeanOf(member.service);

        assertThat(health().getState()).isEqualTo(State.DOWN);
        assertThat(health().getMessage().orElseThrow()).contains("no quorum", "memory");
        assertThat(String.valueOf(console.call(MediaType.TEXT))).contains("NO QUORUM", "memory");
        assertThat(managed.isQuorum()).isFalse();
        assertThat(managed.getNodes().values()).hasSize(3).allMatch(condition -> condition.contains("memory"));
        assertThat(meters.get("redlock.quorum").gauge().value()).isZero();
        assertThat(meters.get("redlock.nodes.voting").gauge().value()).isZero();
    }

    private HealthCheck.Result health() {
        return HealthCheckRegistry.get(member.context)
                .getCheck("redlock")
                .orElseThrow()
                .call();
    }

    private static void setMemory(RedisNodes nodes, String bytes) {
        nodes.forEach(node -> node.command("CONFIG", "SET", "maxmemory", bytes));
    }
}
