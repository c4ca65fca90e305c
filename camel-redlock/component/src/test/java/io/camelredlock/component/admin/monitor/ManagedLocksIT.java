// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.LockContext;
import io.camelredlock.core.Lease;
import io.camelredlock.core.LeaseLostException;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import javax.management.JMX;
import javax.management.ObjectName;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.console.DevConsole;
import org.apache.camel.console.DevConsole.MediaType;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator sees and frees the locks of a component with its own Redis, through JMX and the dev console. */
@Tag("thorough")
final class ManagedLocksIT {

    /** The MBean as a JMX client sees it. */
    public interface Locks {
        List<Map<String, Object>> getLocks();

        Map<String, Object> holder(String name);

        Map<String, Object> list(int limit);

        String free(String name, String grant);

        List<Map<String, Object>> getJobs();

        String runAgain(String name);
    }

    private static final String ODD_NAME = "order/\"7\"\n<script>";

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final Semaphore hanging = new Semaphore(0);
    private Redlock engine;
    private Locks locks;

    @BeforeEach
    void startContext(RedisNodes nodes) throws Exception {
        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes(nodes.addresses());
        component.getConfiguration().setKeyPrefix("redlock:");
        RouteBuilder.addRoutes(
                context,
                routes -> routes.from("direct:ship")
                        .routeId("shipping")
                        .to("redlock:any?timeout=2m")
                        .process(exchange -> hanging.acquire())
                        .setBody(routes.constant("shipped")));
        context.start();
        engine = component.redlock();
        LockContext.awaitAllNodes(engine);
        locks = JMX.newMBeanProxy(
                context.getManagementStrategy().getManagementAgent().getMBeanServer(),
                new ObjectName(
                        "org.apache.camel:type=redlock,locks=\"component\",context=" + context.getManagementName()),
                Locks.class);
    }

    @AfterEach
    void stopContext() {
        hanging.release(10);
        context.stop();
    }

    @Test
    void showsAJobAndRunsItsLatestTick() throws Exception {
        RouteBuilder.addRoutes(
                context,
                routes -> routes.from("quartz:report?cron=0+0+0+1+1+?").to("redlock:report?operation=oncePerTick"));
        await().until(() -> !locks.getJobs().isEmpty());

        String answer = locks.runAgain("report");

        await().until(() -> "succeeded".equals(locks.getJobs().get(0).get("outcome")));
        assertThat(answer).contains("tick " + locks.getJobs().get(0).get("finished"));
        assertThat((String) console().call(MediaType.TEXT)).contains("Job ", "name=report", "outcome=succeeded");
    }

    @Test
    void showsAgeTokenRouteAndWaitersOfALock() throws Exception {
        List<CompletableFuture<Exchange>> exchanges = List.of(ship(ODD_NAME), ship(ODD_NAME), ship(ODD_NAME));

        await().untilAsserted(() -> assertThat(locks.getLocks())
                .singleElement()
                .satisfies(lock ->
                        assertThat(lock).containsEntry("route", "shipping").containsEntry("waiters", 2)));

        Map<String, Object> holder = locks.holder(ODD_NAME);
        assertThat(holder).containsEntry("member", engine.options().memberId()).containsKey("since");
        assertThat(holder.get("fencingToken")).asInstanceOf(LONG).isPositive();
        assertThat(locks.getLocks().get(0))
                .containsEntry("name", ODD_NAME)
                .containsEntry("grant", holder.get("grant"))
                .containsEntry("fencingToken", holder.get("fencingToken"));
        await().untilAsserted(() -> assertThat(locks.getLocks().get(0).get("ageMillis"))
                .asInstanceOf(LONG)
                .isPositive());
        assertThat(exchanges).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void theConsoleShowsANameAsText() throws Exception {
        hold(ODD_NAME);

        assertThat((String) console().call(MediaType.TEXT))
                .contains("\n  lock \"order/\\\"7\\\"\\n\\u003cscript\\u003e\": held for ")
                .doesNotContain("<");
        JsonObject parsed =
                (JsonObject) Jsoner.deserialize(((JsonObject) console().call(MediaType.JSON)).toJson());
        JsonObject component = parsed.<JsonObject>getMap("components").getMap("redlock");
        assertThat(component.<List<JsonObject>>getCollection("locks").get(0)).containsEntry("name", ODD_NAME);
    }

    @Test
    void freesTheLockOfAHangingExchangeWhichThenFails() throws Exception {
        CompletableFuture<Exchange> stuck = ship("stuck");
        await().until(() -> locks.getLocks().size() == 1);

        assertThat(locks.free("stuck", grantOf("stuck"))).startsWith("Freed lock \"stuck\"");

        assertThat(locks.holder("stuck")).containsEntry("held", false);
        await().until(() -> locks.getLocks().isEmpty());
        hanging.release();
        assertThat(stuck.get().getException()).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void refusesAGrantThatHasEnded() throws Exception {
        Lease first = hold("busy");
        String seen = grantOf("busy");
        first.release();
        assertThatThrownBy(() -> locks.free("busy", seen)).hasStackTraceContaining("Nobody holds lock \"busy\"");

        hold("busy");

        assertThatThrownBy(() -> locks.free("busy", seen)).hasStackTraceContaining("another grant");
        assertThat(locks.holder("busy")).containsEntry("held", true);
    }

    @Test
    void freesWorkThatRunsOnce() throws Exception {
        assertThat(engine.acquire(engine.marks("files", Duration.ofHours(1)).request("a.csv")))
                .isPresent();
        String name = String.valueOf(locks.getLocks().get(0).get("name"));

        locks.free(name, grantOf(name));

        assertThat(locks.holder(name)).containsEntry("held", false);
    }

    @Test
    void boundsTheListAndTheOverview() throws Exception {
        hold(IntStream.range(0, 103).mapToObj(number -> "many-" + number).toArray(String[]::new));

        assertThat((List<?>) locks.list(5).get("locks")).hasSize(5);
        assertThat(locks.list(5)).containsEntry("truncated", true);
        assertThat(locks.list(1000)).containsEntry("truncated", false);
        assertThat((String) console().call(MediaType.TEXT)).contains("and 3 younger locks");
    }

    @Test
    void onlyTheListNeedsScan(RedisNodes nodes) throws Exception {
        hold("kept");
        nodes.get(0).command("ACL", "SETUSER", "default", "-scan");
        try {
            assertThatThrownBy(() -> locks.list(10))
                    .isExactlyInstanceOf(IllegalStateException.class)
                    .hasNoCause()
                    .hasMessageContaining("+scan");
            assertThat(locks.free("kept", grantOf("kept"))).startsWith("Freed");
        } finally {
            nodes.get(0).command("ACL", "SETUSER", "default", "+scan");
        }
    }

    private CompletableFuture<Exchange> ship(String lock) {
        return context.createProducerTemplate()
                .asyncSend(
                        "direct:ship",
                        exchange -> exchange.getMessage().setHeader(RedlockConstants.OVERRIDE_RESOURCE, lock));
    }

    private Lease hold(String... names) throws InterruptedException {
        return engine.acquire(engine.request(names).autoExtend(true)).orElseThrow();
    }

    private String grantOf(String lock) {
        return String.valueOf(locks.holder(lock).get("grant"));
    }

    private DevConsole console() {
        return PluginHelper.getDevConsoleResolver(context).resolveDevConsole("redlock");
    }
}
