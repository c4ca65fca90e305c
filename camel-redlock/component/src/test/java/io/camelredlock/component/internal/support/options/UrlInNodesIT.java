// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.testkit.RedisBackend;
import io.camelredlock.testkit.RedisNode;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.camel.CamelContext;
import org.apache.camel.console.DevConsole;
import org.apache.camel.health.HealthCheckRegistry;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.main.Main;
import org.apache.camel.main.MainHelper;
import org.apache.camel.support.PluginHelper;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member whose {@code nodes} is a URL with user, password and database. */
@Isolated("reads the log")
@Tag("thorough")
final class UrlInNodesIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(
            RedisNodes.builder().backend(RedisBackend.EMBEDDED).nodes(1).password("other"));

    private static final String PASSWORD = "sesame@,:sesame";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final CamelContext context = new DefaultCamelContext();
    private final RedlockClusterService service = new RedlockClusterService();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final RedisNode node = REDIS.nodes().get(0);

    @BeforeEach
    void createUser() {
        node.command("ACL", "SETUSER", "app", "reset", "on", ">" + PASSWORD, "~*", "&*", "+@all");
        context.getRegistry().bind("meters", meters);
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void locksInTheDatabaseOfTheUrlAndShowsThePasswordNowhere() throws Exception {
        Redlock redlock = start(url("app:sesame%40%2C%3Asesame@"));
        Lease lease = acquire(redlock);

        assertThat(node.info("db2")).contains("keys=");
        assertThat(node.keys("*order*")).isEmpty();
        assertThat(shown(redlock) + lease + lease.handover(Duration.ofSeconds(5)))
                .contains(node.address())
                .doesNotContain("sesame");
    }

    @Test
    void showsAWrongPasswordNowhere() throws Exception {
        Redlock redlock = start(url("app:sesame-wrong@"));
        Throwable refusal =
                catchThrowable(() -> redlock.acquire(redlock.request("order").retryCount(3)));

        assertThat(Throwables.getStackTrace(refusal) + shown(redlock))
                .contains("WRONGPASS")
                .doesNotContain("sesame");
    }

    @Test
    void combinesTheUserOfTheUrlWithAPasswordThatChanges() throws Exception {
        service.setPassword("sesame-expired");
        Redlock redlock = start(url("app@"));
        assertThat(catchThrowable(() -> redlock.acquire(redlock.request("order").retryCount(3))))
                .hasMessageContaining("WRONGPASS");

        service.setPassword(PASSWORD);

        assertThat(acquire(redlock).isValid()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            app:sesame@,:sesame@ | 2 | ''
            app@                 | 2 | ''
            app:sesame-other@    | 2 | password differs
            app:sesame@,:sesame@ | 3 | database '3' where the service has '2'
            """)
    void comparesTheUrlOfAComponentWithThatOfItsService(String login, int database, String conflict) throws Exception {
        Redlock redlock = start(url("app:" + PASSWORD + "@"));
        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes("valkey://" + login + node.address() + "/" + database);

        if (conflict.isEmpty()) {
            assertThat(component.redlock()).isSameAs(redlock);
        } else {
            assertThat(catchThrowable(component::redlock))
                    .hasMessageContaining(conflict)
                    .hasMessageNotContaining("sesame");
        }
    }

    @ParameterizedTest
    @CsvSource({"camel.cluster.redlock.nodes", "camel.component.redlock.nodes"})
    void theStartupSummaryOfCamelMainMasksTheUrl(String key) {
        Main main = new Main();
        String url = url("app:" + PASSWORD + "@");
        main.addInitialProperty(key.replace("nodes", "key-prefix"), "redlock:");
        main.addInitialProperty(key, url);
        main.start();
        try {
            assertThat(MainHelper.containsSensitive(main.getCamelContext(), key, url))
                    .isTrue();
        } finally {
            main.stop();
        }
    }

    private String url(String login) {
        return "redis://" + login + node.address() + "/2";
    }

    private Redlock start(String nodes) throws Exception {
        service.setNodes(nodes);
        service.setKeyPrefix("redlock:");
        context.addService(service);
        context.start();
        service.getView("reports");
        return service.redlock();
    }

    private static Lease acquire(Redlock redlock) throws InterruptedException {
        return redlock.acquire(redlock.request("order")).orElseThrow();
    }

    private String shown(Redlock redlock) throws Exception {
        DevConsole console = PluginHelper.getDevConsoleResolver(context).resolveDevConsole("redlock");
        List<Object> shown = new ArrayList<>(List.of(service, service.getConfiguration(), redlock.nodes()));
        shown.addAll(List.of(
                Objects.requireNonNull(console).call(DevConsole.MediaType.TEXT),
                console.call(DevConsole.MediaType.JSON)));
        Objects.requireNonNull(HealthCheckRegistry.get(context)).stream()
                .map(check -> check.call(Map.of()))
                .forEach(result -> shown.addAll(List.of(result.getMessage(), result.getDetails())));
        assertThat(meters.getMeters()).isNotEmpty().allSatisfy(meter -> shown.add(meter.getId()));
        shown.addAll(
                List.of(Thread.getAllStackTraces().keySet(), node.command("CLIENT", "LIST"), mbeans(), log.text()));
        return shown.toString();
    }

    private List<Object> mbeans() throws Exception {
        MBeanServer server =
                context.getManagementStrategy().getManagementAgent().getMBeanServer();
        List<Object> values = new ArrayList<>();
        for (ObjectName name : Objects.requireNonNull(server)
                .queryNames(new ObjectName("*:context=" + context.getManagementName() + ",*"), null)) {
            String[] attributes = Stream.of(server.getMBeanInfo(name).getAttributes())
                    .map(MBeanAttributeInfo::getName)
                    .toArray(String[]::new);
            values.addAll(List.of(name, server.getAttributes(name, attributes)));
        }
        assertThat(values.toString()).contains(node.address());
        return values;
    }
}
