// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.TestRoutes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seconds that lack their unit fail the start of Camel Main, wherever the application has written them. */
@Tag("camel-contract")
final class BareNumbersTest {

    private final Main main = new Main();

    @BeforeEach
    void nameTheNodes() {
        main.addInitialProperty("camel.component.redlock.nodes", dead(1));
        main.addInitialProperty("camel.component.redlock.key-prefix", "redlock:");
        main.addInitialProperty("wait", "900");
    }

    @AfterEach
    void stopMain() {
        main.stop();
    }

    @ParameterizedTest
    @CsvSource({
        "camel.component.redlock.timeout, 900, timeout",
        "camel.component.redlock.TTL, {{wait}}, TTL",
        "camel.cluster.redlock.timeout, {{env:NO_SUCH_VARIABLE:900}}, timeout",
        "camel.cluster.redlock.max-ttl, 900, maxTtl",
        "camel.beans.lock.timeout, 900, timeout",
        "camel.beans.once.timeout, 900, timeout"
    })
    void inAProperty(String key, String value, String option) {
        if (key.startsWith("camel.cluster")) {
            main.addInitialProperty("camel.cluster.redlock.nodes", dead(1));
        }
        main.addInitialProperty("camel.beans.lock", "#class:" + RedlockPolicy.class.getName());
        main.addInitialProperty("camel.beans.once", "#class:" + RedlockIdempotentRepository.class.getName());
        main.addInitialProperty(key, value);

        assertThatThrownBy(main::start).hasStackTraceContaining(option + ": '900' has no unit");
    }

    @ParameterizedTest
    @CsvSource({
        "to, redlock:order?timeout=900, timeout",
        "to, redlock:order?lockName=order-${header.id}&ttl={{wait}}, ttl",
        "to, redlock:order?operation=handover&handover-ttl=900, handoverTtl",
        "to, redlock:order?TIMEOUT=RAW(900), TIMEOUT",
        "toD, redlock:order?timeout={{wait}}, timeout",
        "toD, redlock:order-${header.id}?timeout=900, timeout",
        "recipientList, redlock:order?timeout=900, timeout",
        "handler, redlock:order?timeout=900, timeout"
    })
    void inAFixedUri(String step, String uri, String option) {
        assertThatThrownBy(() -> start(r -> {
                    var route = r.from("direct:order").routeId("orders");
                    switch (step) {
                        case "to" -> route.to(uri);
                        case "toD" -> route.toD(uri);
                        case "recipientList" -> route.recipientList(r.constant(uri));
                        default ->
                            route.onException(Exception.class).to(uri).end().log("work");
                    }
                }))
                .hasStackTraceContaining("Route 'orders'")
                .hasStackTraceContaining(option + ": '900' has no unit");
    }

    @Test
    void inALaterRoute() throws Exception {
        start(r -> r.from("direct:first").to("redlock:order"));

        assertThatThrownBy(() -> main.getCamelContext()
                        .addRoutes(TestRoutes.of(r -> r.from("direct:later").to("redlock:order?timeout=30"))))
                .hasStackTraceContaining("timeout: '30' has no unit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                - from:
                    uri: direct:order
                    steps:
                      - to:
                          uri: redlock:order
                          parameters:
                            timeout: 30
                """, """
                - beans:
                    - name: lock
                      type: io.camelredlock.component.RedlockPolicy
                      properties:
                        timeout: 30
                """})
    void inYaml(String yaml, @TempDir Path folder) throws Exception {
        main.configure().withRoutesIncludePattern("file:" + Files.writeString(folder.resolve("orders.yaml"), yaml));

        assertThatThrownBy(main::start).hasStackTraceContaining("timeout: '30' has no unit");
    }

    /** A refusal of a computed URI would fail an exchange, and not the start. */
    @Test
    void clearValuesSettersAndComputedValuesStay() throws Exception {
        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("order");
        policy.setTimeout(30L);
        main.addInitialProperty("camel.component.redlock.timeout", "0");
        main.addInitialProperty("camel.component.redlock.retry-delay", "30");

        start(r -> r.from("direct:order")
                .to("redlock:a?timeout=30ms&ttl=5000&minHold=30")
                .to("redlock:b?timeout=0")
                .to("seda:other?timeout=30")
                .toD("redlock:order?timeout=${header.wait}")
                .policy(policy)
                .log("locked"));

        assertThat(main.getCamelContext().getEndpoint("redlock:computed?timeout=30&ttl=999", RedlockEndpoint.class))
                .returns(30L, RedlockEndpoint::getTimeout)
                .returns(999L, RedlockEndpoint::getTtl);
    }

    private void start(LambdaRouteBuilder routes) {
        main.configure().addRoutesBuilder(TestRoutes.of(routes));
        main.start();
    }
}
