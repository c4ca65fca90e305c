// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.monitor;

import static io.camelredlock.component.Internals.lifecycleOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.Objects;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheck.State;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** By default, a member turns ready once it has reached a quorum, and stays ready until it stops. */
final class StartupHealthIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(3);

    private static HealthCheck check(CamelContext context, String id) {
        return Objects.requireNonNull(HealthCheckRegistry.get(context))
                .getCheck(id)
                .orElseThrow();
    }

    private static HealthCheck.Result health(TestMember member) {
        return check(member.context, "redlock").callReadiness();
    }

    private static String messageOf(HealthCheck.Result result) {
        return result.getMessage().orElse("");
    }

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {1, 3})
    void isUpDuringTheFirstWaitAndNamesIt(int count, RedisNodes nodes) throws Exception {
        nodes.forEach(RedisNode::flush);
        try (TestMember member = TestMember.of(count == 1 ? nodes.get(0).address() : nodes.addresses(), "a")) {
            member.start();

            await().untilAsserted(() -> {
                HealthCheck.Result result = health(member);
                assertThat(messageOf(result)).containsIgnoringCase("new locks wait");
                assertThat(result.getState()).isEqualTo(State.UP);
            });
            assertThat(check(member.context, "redlock").isLiveness()).isFalse();
        }
    }

    /** Only a JVM that is too slow to connect within two seconds may fail that probe. */
    @Test
    void theFirstProbeWaitsForAConnectionThatIsUnderWay(RedisNodes nodes) throws Exception {
        try (FaultProxy link = nodes.get(0).newProxy();
                TestMember member = TestMember.of(link.address(), "a")) {
            link.delay(Duration.ofMillis(50));
            member.context.init();
            long begin = System.nanoTime();

            State first = health(member.start()).getState();

            if (Duration.ofNanos(System.nanoTime() - begin).toSeconds() < 2) {
                assertThat(first).isEqualTo(State.UP);
            }
        }
    }

    @Test
    void staysUpThroughAnOutageThatItNamesUntilItStops(RedisNodes nodes) throws Exception {
        try (TestMember member = TestMember.of(nodes, "a").withShortTtl().start()) {
            await().until(() -> health(member).getState() == State.UP);

            nodes.forEach(RedisNode::kill);
            String defaultMode = member.service.getHealthCheckMode();
            member.service.setHealthCheckMode("readiness");
            await().until(() -> health(member).getState() == State.DOWN);
            member.service.setHealthCheckMode(defaultMode);

            assertThat(health(member).getState()).isEqualTo(State.UP);
            assertThat(messageOf(health(member))).contains("no quorum", "not connected");

            lifecycleOf(member.service).onContextStopping(member.context);
            assertThat(health(member).getState()).isEqualTo(State.DOWN);
        }
    }

    /** A supervising controller starts the service only after the context. */
    @ParameterizedTest(name = "supervised: {0}")
    @ValueSource(booleans = {false, true})
    void aStartDuringAnOutageIsDownUntilRedisReturns(boolean isSupervised, RedisNodes nodes) throws Exception {
        nodes.get(0).kill();
        try (TestMember member = TestMember.of(nodes.get(0).address(), "a")) {
            if (isSupervised) {
                member.context.getRouteController().supervising();
            }
            member.route(TestRoutes.of(r -> r.from("master:orders:timer:orders").stop()));
            member.start();

            assertThat(await().until(
                                    () -> health(member),
                                    result -> messageOf(result).contains("not connected"))
                            .getState())
                    .isEqualTo(State.DOWN);

            nodes.get(0).restartEmpty();
            await().until(() -> health(member).getState() == State.UP);
        }
    }

    @Test
    void aWrongPasswordKeepsItDownWithoutALimit(RedisNodes nodes) throws Exception {
        try (TestMember member = TestMember.of(nodes.get(0).address(), "a")) {
            member.service.setPassword("wrong");
            member.start();
            await().until(() -> messageOf(health(member)).contains("password"));

            assertThat(health(member).getState()).isEqualTo(State.DOWN);
            assertThat(member.service.getHealthCheckStartupLimit()).isZero();
        }
    }

    @Test
    void turnsUpAtTheChosenLimit(RedisNodes nodes) throws Exception {
        try (TestMember member = TestMember.of(nodes, "a")) {
            member.service.setPassword("wrong");
            member.service.setHealthCheckStartupLimit(200);
            member.start();

            await().until(() -> health(member).getState() == State.UP);
            assertThat(member.service.redlock().hasQuorum()).isFalse();
            assertThatThrownBy(() -> member.service.setHealthCheckStartupLimit(-1))
                    .hasMessageContaining("healthCheckStartupLimit -1");
        }
    }

    /** A fixed step opens the component's engine during the start, and Java code opens it afterwards. */
    @ParameterizedTest
    @CsvSource({"redlock:orders, DOWN", "log:orders, UP"})
    void onlyAnEngineOfTheStartCanKeepItDown(String step, State state, RedisNodes nodes) throws Exception {
        nodes.get(0).kill();
        try (CamelContext context = new DefaultCamelContext()) {
            RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
            component.getConfiguration().setNodes(nodes.get(0).address());
            component.getConfiguration().setKeyPrefix("redlock:");
            RouteBuilder.addRoutes(context, r -> r.from("direct:orders").to(step));
            context.start();

            assertThat(component.redlock().hasQuorum()).isFalse();
            assertThat(check(context, "redlock-component").callReadiness().getState())
                    .isEqualTo(state);
        }
    }

    @Test
    void aServiceThatJoinsARunningContextLeavesItUp(RedisNodes nodes) throws Exception {
        nodes.get(0).kill();
        try (TestMember member = TestMember.of(nodes.get(0).address(), "a")) {
            member.context.start();
            member.addService();

            assertThat(member.service.redlock().hasQuorum()).isFalse();
            assertThat(health(member).getState()).isEqualTo(State.UP);
        }
    }
}
