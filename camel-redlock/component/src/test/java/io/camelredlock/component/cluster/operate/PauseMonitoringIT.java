// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.camelredlock.component.Internals;
import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.internal.admin.monitor.OperatorActionLog;
import io.camelredlock.component.internal.cluster.operate.ClusterActions;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.CamelContext;
import org.apache.camel.console.DevConsole;
import org.apache.camel.health.HealthCheck;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.Jedis;

/** Checks an operator's input, and how health, console, log, meters and JMX show a pause. */
@Isolated("reads the log")
final class PauseMonitoringIT extends OperatedMembers {

    private static final String ODD = "100 % \"sure\" + grün\r\n<b>{}";
    private static final String ESCAPED = "\"100 % \\\"sure\\\" + grün\\u000d\\n\\u003cb\\u003e{}\"";

    @AutoClose
    private InfoLog log;

    private final MeterRegistry meters = new SimpleMeterRegistry();

    @BeforeEach
    void readLog() throws ClassNotFoundException {
        log = new InfoLog(
                Class.forName(ClusterActions.class.getPackageName() + ".PauseWatch"), OperatorActionLog.class);
    }

    private TestMember metered(boolean hasOption) throws Exception {
        TestMember member = importer("a");
        member.service.setClusterActions(hasOption);
        member.context.getRegistry().bind("meters", meters);
        Redlock engine = up(member).service.redlock();
        admin(member).register(engine, new ScheduledJob(engine, "report", Schedule.UNKNOWN));
        awaitEntry("a");
        return member;
    }

    private List<Double> gauges() {
        return List.of(
                meters.get("redlock.leader.paused")
                        .tag("namespace", "orders")
                        .gauge()
                        .value(),
                meters.get("redlock.tick.paused").tag("name", "report").gauge().value());
    }

    @Test
    void everyViewShowsAPauseAndItsReasonStaysText() throws Exception {
        TestMember a = metered(true);
        admin(a).pause("orders", ODD, "2h");
        awaitPaused(a, "orders");

        TestMember b = importer("b");
        awaitPaused(up(b), "orders");
        HealthCheck health =
                HealthCheckRegistry.get(b.context).getCheck("redlock").orElseThrow();
        soon().until(() -> health.callReadiness().getState() == HealthCheck.State.UP);
        Instant since =
                Instant.parse(String.valueOf(admin(b).pauseStatus("orders").get("since")));
        assertThat(health.call().getDetails())
                .containsEntry(
                        "pauses",
                        List.of(Map.of(
                                "name",
                                "orders",
                                "reason",
                                ODD,
                                "by",
                                OPERATOR,
                                "since",
                                since.toString(),
                                "until",
                                since.plusSeconds(7_200).toString())));
        DevConsole console = PluginHelper.getDevConsoleResolver(b.context).resolveDevConsole("redlock");
        assertThat((String) console.call(DevConsole.MediaType.TEXT))
                .contains("orders: paused", ESCAPED)
                .doesNotContain("<b>");
        assertThat(log.lines()).filteredOn(line -> line.endsWith(ESCAPED)).hasSize(2);
        assertThat(log.lines().toString()).doesNotContain("<b>");
    }

    @Test
    void metersAndLogFollowTheOrders() throws Exception {
        TestMember a = metered(true);
        TestMember b = up(importer("b"));
        admin(a).pause("orders", "maintenance", null);
        awaitPaused(a, "orders");
        assertThat(gauges()).containsExactly(1.0, 0.0);

        admin(a).pause("report", "maintenance", null);
        admin(a).resume("orders");
        assertThat(gauges()).containsExactly(0.0, 1.0);
        soon().untilAsserted(() -> assertThat(log.lines())
                .filteredOn(line -> line.endsWith("The pause of \"orders\" has ended"))
                .hasSize(2));
        assertThat(admin(b).resume("report")).as("a name that b lacks").contains("is resumed");
        admin(b).relay(a.id(), "enable", "orders");
        assertThat(log.lines().toString())
                .contains(
                        "(night shift) asks this member to relay enable",
                        "(night shift, through " + b.id() + ") asks this member to enable");
    }

    @Test
    void withoutTheOptionThereIsNoKeyMeterOrOperation() throws Exception {
        TestMember a = metered(false);
        RedlockAdmin operator = admin(a);

        assertThat(List.<Runnable>of(
                        () -> operator.pause("orders", "why", null),
                        () -> operator.resume("orders"),
                        () -> operator.pauseStatus("orders"),
                        () -> operator.relay(a.id(), "resign", "orders")))
                .allSatisfy(request -> assertThatIllegalStateException()
                        .isThrownBy(request::run)
                        .withMessageContaining("clusterActions=true"));
        assertThat(meters.getMeters())
                .extracting(meter -> meter.getId().toString())
                .noneMatch(id -> id.contains("paused") || id.contains("pauses"));
        assertThat(redis.get(0).keys("*pauses*", "*relay*")).isEmpty();
        assertThat(redis.get(0).<List<String>>ask(Jedis::pubsubChannels))
                .noneMatch(channel -> channel.contains("group"));
        assertThat(operator.overview().toString()).doesNotContain("pauses");
    }

    @Test
    void refusesBadInputByNameEvenWithoutRedis() throws Exception {
        useNodes(1);
        TestMember a = up(importer("a"));
        RedlockAdmin operator = admin(a);
        assertBad("name \"order\". It has [\"orders\"]", () -> operator.pause("order", "why", null));
        assertBad("name \"order\"", () -> operator.resume("order"));
        assertBad("name \"order\"", () -> operator.pauseStatus("order"));
        redis.get(0).kill();

        for (String duration : List.of("3600", "-1h", "0s", "999ms", "366d1s", "tomorrow", "9".repeat(30) + "d")) {
            assertBad("duration must", () -> operator.pause("orders", "why", duration));
        }
        for (String text : Arrays.asList(null, " ", "x".repeat(1_025))) {
            assertBad("reason must", () -> operator.pause("orders", text, null));
            assertBad("name must", () -> operator.pause(text, "why", null));
            assertBad("name must", () -> operator.resume(text));
            assertBad("name must", () -> operator.pauseStatus(text));
            assertBad("name must", () -> operator.relay(a.id(), "resign", text));
            assertBad("Set action", () -> operator.relay(a.id(), text, "orders"));
        }
        assertThatIllegalStateException()
                .as("a JMX client lacks our exceptions")
                .isThrownBy(() -> Internals.mbeanOf(a.service).resume("orders"))
                .withNoCause();
    }

    private static void assertBad(String words, Runnable request) {
        assertThatIllegalArgumentException().isThrownBy(request::run).withMessageContaining(words);
    }

    @Test
    void theMBeanHasAllOperationsAlsoAfterARestart() throws Exception {
        try (CamelContext context = new DefaultCamelContext()) {
            RedlockClusterService service = member("managed").service;
            context.addService(service);
            context.start();
            context.stop();
            context.addService(service);
            context.start();
            TestMember.awaitLeader(service.getView("orders"));
            MBeanServer server =
                    context.getManagementStrategy().getManagementAgent().getMBeanServer();
            ObjectName mbean = new ObjectName(
                    "org.apache.camel:type=redlock,service=\"redlock\",context=" + context.getManagementName());

            invoke(server, mbean, "pause", "orders", "maintenance", "");
            soon().until(() -> invoke(server, mbean, "pauseStatus", "orders").contains("state=paused"));
            assertThat(server.getAttribute(mbean, "Pauses").toString()).contains("reason=maintenance, by=JMX");
            assertThat(invoke(server, mbean, "resume", "orders")).contains("is resumed");
            assertThat(invoke(
                            server, mbean, "relay", service.redlock().options().memberId(), "disable", "orders"))
                    .contains("does not compete");
        }
    }

    private static String invoke(MBeanServer server, ObjectName mbean, String operation, String... arguments)
            throws Exception {
        String[] types =
                Collections.nCopies(arguments.length, String.class.getName()).toArray(String[]::new);
        return server.invoke(mbean, operation, arguments, types).toString();
    }
}
