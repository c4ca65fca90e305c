// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.assertj.core.api.InstanceOfAssertFactories.map;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.TakeoverPendingException;
import io.camelredlock.testkit.FaultProxy;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.console.DevConsole.MediaType;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Health check, console, JMX and meters show a takeover wait. One Redis, on which a member has just vanished. */
final class TakeoverWaitIT {

    @RegisterExtension
    final RedisNodesExtension redis = RedisNodesExtension.of(1);

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final MeterRegistry meters = new SimpleMeterRegistry();

    @AfterEach
    void stopContext() {
        context.stop();
    }

    @ParameterizedTest
    @CsvSource({"service, ROLL_CALL, roll_call, vanished", "component, GUARDED, restart, restart"})
    void showsCauseTimeLeftAndAttemptsThatGaveUp(
            String owner, Takeover mode, String cause, String word, RedisNodes nodes) throws Exception {
        start(owner, mode, nodes);
        await().until(() -> tryOnce() == null);
        assertThat(health().getDetails()).doesNotContainKey("takeoverWait");
        assertThat(attribute("TakeoverWait")).isEqualTo("");
        assertThat(secondsLeft(cause)).isZero();
        vanishAsMember(nodes);
        long before = (long) attribute("TakeoverPending");

        nodes.get(0).kill();
        nodes.get(0).restartEmpty();
        await().until(() ->
                secondsLeft(cause) > 0 && attribute("TakeoverWait").toString().contains(word));
        assertThat(tryOnce()).isInstanceOf(TakeoverPendingException.class);

        assertThat(secondsLeft(cause)).isBetween(1.0, 25.0);
        assertThat(meters.get("redlock.takeover.pending")
                        .tag("cause", cause)
                        .functionCounter()
                        .count())
                .isEqualTo(1);
        assertThat(attribute("TakeoverPending")).isEqualTo(before + 1);
        assertThat((long) attribute("TakeoverWaitMillis")).isBetween(1_000L, 25_000L);
        assertThat((String) attribute("TakeoverWait")).contains(word, " ms");
        assertHealthShows(cause, word, before + 1);
        assertThat((String) PluginHelper.getDevConsoleResolver(context)
                        .resolveDevConsole("redlock")
                        .call(MediaType.TEXT))
                .containsPattern("takeover wait: .*" + word)
                .contains("gave up before a takeover wait: " + (before + 1));
    }

    /** Lets a member enter the roll, and never answer again. */
    private void vanishAsMember(RedisNodes nodes) throws Exception {
        FaultProxy link = nodes.get(0).newProxy();
        try (TestMember member = TestMember.of(link.address(), "vanished")) {
            member.service.getConfiguration().setClusterId("shop");
            member.start();
            await().until(() -> member.service.redlock().hasQuorum()
                    && member.service.redlock().takeoverDelay().isEmpty());
            link.refuse();
            link.reset();
        }
        await().until(() -> health().getDetails().get("failover").toString().contains("locksSurvive=false"));
    }

    private void assertHealthShows(String cause, String word, long pending) {
        HealthCheck.Result health = health();
        assertThat(health.getState()).isEqualTo(HealthCheck.State.UP);
        assertThat(health.getMessage()).get(STRING).contains(word);
        assertThat(health.getDetails())
                .containsEntry("takeoverPending", pending)
                .extractingByKey("takeoverWait", map(String.class, Object.class))
                .containsEntry("cause", cause)
                .containsEntry("everyLock", true)
                .containsKeys("remainingMillis", "message");
    }

    private void start(String owner, Takeover mode, RedisNodes nodes) throws Exception {
        context.getCamelContextExtension().setName("takeover-" + owner);
        context.getRegistry().bind("meters", meters);
        if (owner.equals("service")) {
            RedlockClusterService service = new RedlockClusterService();
            service.setNodes(nodes.addresses());
            service.setKeyPrefix("redlock:");
            service.setTakeover(mode);
            service.getConfiguration().setClusterId("shop");
            context.addService(service);
        } else {
            RedlockConfiguration options =
                    context.getComponent("redlock", RedlockComponent.class).getConfiguration();
            options.setNodes(nodes.addresses());
            options.setKeyPrefix("redlock:");
            options.setTakeover(mode);
            options.setClusterId("shop");
        }
        context.addRoutes(TestRoutes.of(
                r -> r.from("direct:try").errorHandler(r.noErrorHandler()).to("redlock:report?operation=tryAcquire")));
        context.start();
    }

    private Exception tryOnce() {
        return context.createProducerTemplate()
                .send("direct:try", exchange -> {})
                .getException();
    }

    private double secondsLeft(String cause) {
        return meters.get("redlock.takeover.remaining.seconds")
                .tag("cause", cause)
                .gauge()
                .value();
    }

    private HealthCheck.Result health() {
        return HealthCheckRegistry.get(context).stream()
                .filter(check -> check.getId().startsWith("redlock"))
                .findFirst()
                .orElseThrow()
                .call();
    }

    private Object attribute(String name) throws JMException {
        MBeanServer server =
                context.getManagementStrategy().getManagementAgent().getMBeanServer();
        ObjectName engines = new ObjectName("*:context=" + context.getName() + ",type=redlock,*");
        ObjectName engine = server.queryNames(engines, null).stream()
                .filter(bean -> bean.getKeyProperty("locks") == null)
                .findFirst()
                .orElseThrow();
        return server.getAttribute(engine, name);
    }
}
