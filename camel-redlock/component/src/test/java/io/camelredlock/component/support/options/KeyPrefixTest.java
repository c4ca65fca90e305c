// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.internal.support.options.EngineOptions;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application without a sound prefix of its own would share its locks and jobs with others. No nodes run. */
final class KeyPrefixTest {

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final RedlockClusterService service = new RedlockClusterService();

    @BeforeEach
    void nameTheNodes() {
        context.disableJMX();
        service.setNodes(dead(1));
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void aServiceWithoutAPrefixStopsTheStart() {
        assertThatThrownBy(this::startWithService)
                .hasStackTraceContaining("keyPrefix is not set")
                .hasStackTraceContaining("must write redlock:")
                .hasStackTraceContaining("key-prefix: \"redlock:\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redlock:order", "redlock:order-${body}"})
    void aComponentWithoutAPrefixStopsTheStartEvenIfOnlyAnExchangeWouldOpenItsEngine(String uri) throws Exception {
        component().getConfiguration().setNodes(dead(1));
        RouteBuilder.addRoutes(context, routes -> routes.from("direct:order").toD(uri));

        assertThatThrownBy(context::start).hasStackTraceContaining("keyPrefix is not set");
    }

    @Test
    void aComponentNeedsNoPrefixBesideAService() throws Exception {
        service.setKeyPrefix("redlock-shop:");
        component().getConfiguration().setNodes(dead(1));

        startWithService();

        assertThat(component().redlock().nodeConditions()).containsOnlyKeys(dead(1));
    }

    @Test
    void anEmbeddedRedisNeedsNoPrefix() {
        service.setNodes("embedded");

        assertThat(prefixOfEngine()).isEqualTo("redlock:");
    }

    /** The first two letters of the last prefix are what a reader of Latin-1 makes of a no-break space in UTF-8. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "shop: ",
                "\tshop:",
                "shop:\r",
                "shop:\u00A0",
                "shop:\u3000",
                "redlock-${STAGE}:",
                "redlock-{{stage}}:",
                "redlock-$(STAGE):",
                "@project.artifactId@:",
                "redlock-@app-name@:",
                "\"shop:\"",
                "shop: # ours",
                "= shop:",
                "\u00C2\u00A0shop:"
            })
    void aDoubtfulPrefixIsRefusedOrUsedAsWritten(String prefix) {
        service.setKeyPrefix(prefix);
        assertThatThrownBy(this::startWithService)
                .hasStackTraceContaining("keyPrefix [" + prefix + "]")
                .hasStackTraceContaining("keyPrefixAsWritten=true");

        service.getConfiguration().setKeyPrefixAsWritten(true);

        assertThat(prefixOfEngine()).isEqualTo(prefix);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redlock:", "shop", "{redlock}:", "caf\u00E9 shop:", "shop#1:", "shop@prod:"})
    void anyOtherPrefixIsUsedAsWritten(String prefix) {
        service.setKeyPrefix(prefix);

        assertThat(prefixOfEngine()).isEqualTo(prefix);
    }

    private void startWithService() throws Exception {
        context.addService(service);
        context.start();
    }

    private RedlockComponent component() {
        return context.getComponent("redlock", RedlockComponent.class);
    }

    private String prefixOfEngine() {
        service.setCamelContext(context);
        return EngineOptions.of(service::getConfiguration, service).connection().keyPrefix();
    }
}
