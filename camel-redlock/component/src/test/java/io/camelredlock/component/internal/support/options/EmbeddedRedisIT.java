// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.camel.CamelContext;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.engine.DefaultClassResolver;
import org.apache.camel.support.PropertyBindingSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("reads the log")
@Tag("camel-contract")
@Tag("slow")
final class EmbeddedRedisIT {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final List<CamelContext> contexts = new ArrayList<>();

    @AfterEach
    void stop() {
        contexts.forEach(CamelContext::stop);
    }

    @Test
    void locksAtOnceAndASecondInstanceJoinsByTheLoggedAddress() throws Exception {
        Map<String, Object> shared =
                Map.of("keyPrefix", "shop:", "database", 20, "username", "app", "password", "sesame");
        Redlock first = member("embedded", shared);
        Lease lease = acquire(first);
        String address = first.nodes().get(0).name();

        assertThat(log.text())
                .contains("coordinates nothing beyond this process", "join with keyPrefix=shop: and nodes=" + address)
                .doesNotContain("sesame");
        Redlock second = member(address, shared);
        assertThat(second.acquire(second.request("order").retryCount(2))).isEmpty();
        assertThat(lease.isValid()).isTrue();
        lease.release();
        assertThat(acquire(second).fencingToken()).isGreaterThan(lease.fencingToken());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "app"})
    void acceptsAnyLoginAndProtocolAndLogsWhatASecondInstanceMustChange(String username) throws Exception {
        Map<String, Object> options =
                new HashMap<>(Map.of("database", 20, "username", username, "password", "sesame", "protocol", "RESP3"));
        Redlock first = member("embedded", options);
        assertThat(acquire(first).isValid()).isTrue();
        String address = first.nodes().get(0).name();

        String changes = "";
        if (OS.WINDOWS.isCurrentOs()) {
            changes = " and protocol=RESP2" + (username.isEmpty() ? "" : " and passwordOptional=true");
            options.putAll(Map.of("protocol", "RESP2", "passwordOptional", !username.isEmpty()));
        }
        assertThat(log.text()).contains("and nodes=" + address + changes + System.lineSeparator());
        Redlock second = member(address, options);
        assertThat(second.acquire(second.request("other").timeout(PATIENCE))).isPresent();
    }

    @Test
    void ignoresTheServersAndWaitsOfProduction() throws Exception {
        Redlock redlock = member(" Embedded ", Map.of("previousNodes", dead(1), "addressLag", "30s", "password", "pw"));

        assertThat(acquire(redlock).isValid()).isTrue();
        assertThat(redlock.nodes()).hasSize(1);
    }

    @Test
    void eachApplicationHasItsOwnRedisWhichStopsWithIt() throws Exception {
        Lease ofService = acquire(member("embedded", Map.of()));
        CamelContext context = context();
        RedlockComponent component = context.getComponent("redlock", RedlockComponent.class);
        component.getConfiguration().setNodes("embedded");
        context.start();

        assertThat(acquire(component.redlock()).resources()).isEqualTo(ofService.resources());
        int port = Integer.parseInt(component.redlock().nodes().get(0).name().replaceFirst(".*:", ""));
        context.stop();
        assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(ConnectException.class);
    }

    @Test
    void namesTheDependencyIfTheTestKitIsMissing() {
        CamelContext context = context();
        context.setClassResolver(new DefaultClassResolver(context) {
            @Override
            public @Nullable Class<?> resolveClass(String name, ClassLoader loader) {
                return name.startsWith("io.camelredlock.testkit.") ? null : super.resolveClass(name, loader);
            }
        });
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes("embedded");

        assertThatThrownBy(() -> context.addService(service)).hasMessageContaining("io.camelredlock:redlock-testkit");
    }

    private CamelContext context() {
        CamelContext context = new DefaultCamelContext();
        contexts.add(context);
        return context;
    }

    private Redlock member(String nodes, Map<String, Object> options) throws Exception {
        CamelContext context = context();
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(nodes);
        service.setKeyPrefix("redlock:");
        PropertyBindingSupport.build().withRemoveParameters(false).bind(context, service, options);
        context.addService(service);
        context.start();
        return service.redlock();
    }

    /** A takeover wait would outlast the timeout, and fail the call. */
    private static Lease acquire(Redlock redlock) throws InterruptedException {
        return redlock.acquire(
                        redlock.request("order").timeout(Duration.ofSeconds(10)).autoExtend(true))
                .orElseThrow();
    }
}
