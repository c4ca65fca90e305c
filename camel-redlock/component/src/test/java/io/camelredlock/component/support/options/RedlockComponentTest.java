// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.support.options;

import static io.camelredlock.component.Internals.engineOf;
import static io.camelredlock.component.Internals.locksOf;
import static io.camelredlock.component.Internals.viewsOf;
import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.HandoverRefusedException;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.internal.support.engine.CamelEngine;
import io.camelredlock.component.internal.support.options.EngineOptions;
import io.camelredlock.component.internal.support.options.SharedEngineOptionCheck;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.camel.Exchange;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.jsse.SSLContextParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The choice of the engine, and the input that the component rejects before any traffic. No nodes run. */
final class RedlockComponentTest {

    private static final String NOBODY = dead(1);

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final RedlockClusterService service = new RedlockClusterService();
    private RedlockComponent component;

    @BeforeEach
    void createComponent() {
        context.disableJMX();
        service.setNodes(NOBODY);
        service.setKeyPrefix("redlock:");
        component = context.getComponent("redlock", RedlockComponent.class);
    }

    @AfterEach
    void stop() {
        context.stop();
    }

    @Test
    void theOnlyClusterServiceOfTheContextIsShared() throws Exception {
        context.addService(service);
        context.start();

        assertThat(engineOf(component)).isSameAs(viewsOf(service).member().engine());
        component.stop();

        assertThat(viewsOf(service).member().engine().timers().isShutdown())
                .as("not the component's to close")
                .isFalse();
    }

    @Test
    void aClusterServiceInTheRegistryIsSharedAndStarted() {
        context.getRegistry().bind("cluster", service);
        context.start();

        assertThat(engineOf(component)).isSameAs(viewsOf(service).member().engine());
        assertThat(context.hasService(RedlockClusterService.class)).isSameAs(service);
    }

    @Test
    void ofSeveralClusterServicesOneMustBeChosen() throws Exception {
        RedlockClusterService second = new RedlockClusterService();
        second.setNodes(dead(2));
        second.setKeyPrefix("redlock:");
        context.addService(service);
        context.addService(second);
        context.start();

        assertThatThrownBy(() -> engineOf(component)).hasMessageContaining("set clusterService");
        component.setClusterService(second);

        assertThat(engineOf(component)).isSameAs(viewsOf(second).member().engine());
    }

    @Test
    void anEngineOfItsOwnIsClosedWithTheComponent() throws Exception {
        useOwnEngine();
        context.start();
        CamelEngine own = engineOf(component);

        component.stop();
        assertThat(own.timers().isShutdown()).isTrue();
        component.start();

        assertThat(engineOf(component)).isNotSameAs(own);
        assertThat(engineOf(component).timers().isShutdown()).isFalse();
    }

    @Test
    void rejectsNodesThatDifferFromTheService() throws Exception {
        context.addService(service);
        component.getConfiguration().setNodes(dead(2));
        context.start();

        assertThatThrownBy(() -> engineOf(component))
                .hasMessageContaining(dead(2))
                .hasMessageContaining(NOBODY);
        component.getConfiguration().setNodes(NOBODY);

        assertThat(engineOf(component)).isSameAs(viewsOf(service).member().engine());
    }

    @Test
    void acceptsTheSameNodesInAnySpelling() throws Exception {
        service.setNodes(dead(1, 2));
        context.addService(service);
        component.getConfiguration().setNodes("redis://" + dead(2) + ", " + dead(1).toUpperCase(Locale.ROOT));
        context.start();

        assertThat(engineOf(component)).isSameAs(viewsOf(service).member().engine());
    }

    @Test
    void acceptsThePrefixThatAnEmbeddedServiceHasByDefault() {
        RedlockConfiguration embedded = new RedlockConfiguration();
        embedded.setNodes("embedded");
        RedlockConfiguration own = component.getConfiguration();

        own.setKeyPrefix("redlock:");
        SharedEngineOptionCheck.check(own, embedded);

        own.setKeyPrefix("app:");
        assertThatThrownBy(() -> SharedEngineOptionCheck.check(own, embedded))
                .hasMessageContaining("keyPrefix 'app:' where the service has 'redlock:'");
    }

    @Test
    void namesConflictingOptionsWithoutSecrets() throws Exception {
        service.setPassword("theirs");
        context.addService(service);
        component.getConfiguration().setKeyPrefix("app:");
        component.getConfiguration().setTtl(5_000);
        component.getConfiguration().setPassword("mine");
        component.getConfiguration().setSentinelPassword("mine");
        context.start();

        assertThatThrownBy(() -> engineOf(component))
                .hasMessageContaining("keyPrefix 'app:' where the service has 'redlock:'")
                .hasMessageContaining("ttl '5000' where the service has '10000'")
                .hasMessageContaining("another password")
                .hasMessageNotContainingAny("mine", "theirs");
    }

    @Test
    void acceptsOptionsEqualToTheService() throws Exception {
        service.setKeyPrefix("app:");
        context.addService(service);
        component.getConfiguration().setKeyPrefix("app:");
        context.start();

        assertThat(engineOf(component)).isSameAs(viewsOf(service).member().engine());
    }

    @Test
    void namesMissingNodes() {
        context.start();

        assertThatThrownBy(() -> engineOf(component)).hasMessageContaining("nodes is not set");
    }

    @Test
    void usesGlobalTlsOnRequestUnlessItHasItsOwn() {
        useOwnEngine();
        context.setSSLContextParameters(unusableTls("global"));
        assertThat(options().connection().sslSocketFactory()).isNull();

        component.setUseGlobalSslContextParameters(true);
        assertThatThrownBy(this::options).hasMessageContainingAll("sslContextParameters", "global");

        component.getConfiguration().setSslContextParameters(unusableTls("own"));
        assertThatThrownBy(this::options).hasMessageContaining("own");
    }

    private void useOwnEngine() {
        component.getConfiguration().setNodes(NOBODY);
        component.getConfiguration().setKeyPrefix("redlock:");
    }

    private EngineOptions options() {
        return EngineOptions.of(component::getConfiguration, component);
    }

    /** The error names the protocol, which shows whose settings were used. */
    private static SSLContextParameters unusableTls(String protocol) {
        SSLContextParameters tls = new SSLContextParameters();
        tls.setSecureSocketProtocol(protocol);
        return tls;
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "redlock:a?nodes=localhost:1, nodes",
        "redlock:%20, blank",
        "redlock:a%7C?separator=%7C, blank",
        "redlock:a?ttl=soon, soon",
        "redlock:a?ttl=-1, PT-0.001S",
        "redlock:a?ttl=0, PT0S",
        "redlock:a?ttl=20s, maxTtl",
        "redlock:a?timeout=-1, timeout",
        "redlock:a?operation=lock, lock",
        "redlock:a?scope=route, route",
        "redlock:a?onLost=panic, panic",
        "redlock:a?handoverTtl=-1, handoverTtl",
        "redlock:a?handoverTtl=1h, maxTtl",
        "redlock:a?maxHold=0, maxHold",
        "redlock:a?minHold=-1, minHold",
        "redlock:a?minHold=2s&maxHold=1s, minHold"
    })
    void badOptionsStopTheStart(String uri, String rule) throws Exception {
        useOwnEngine();
        context.addRoutes(direct(uri));

        assertThatThrownBy(context::start).hasStackTraceContaining(rule);
    }

    static List<Arguments> badExchanges() {
        return List.of(
                bad(RedlockConstants.OVERRIDE_OPERATION, "lock", "must be one of"),
                bad(RedlockConstants.OVERRIDE_RESOURCE, " ", "blank"),
                bad(RedlockConstants.OVERRIDE_RESOURCE, List.of(), "no name"),
                bad(RedlockConstants.OVERRIDE_RESOURCE, List.of("a", ""), "blank name"),
                bad(RedlockConstants.OVERRIDE_RESOURCE, "é".repeat(513), "1026 bytes"),
                bad(RedlockConstants.OVERRIDE_TTL, "soon", "'soon' is not a duration"),
                bad(RedlockConstants.OVERRIDE_TTL, -5, "ttl"),
                bad(RedlockConstants.OVERRIDE_TIMEOUT, "-5", "timeout"),
                bad(RedlockConstants.OVERRIDE_EXTEND_BY, "soon", "'soon' is not a duration"),
                bad(RedlockConstants.OVERRIDE_HANDOVER_TTL, "soon", "'soon' is not a duration"),
                bad(RedlockConstants.OVERRIDE_TTL, "1h", "maxTtl"));
    }

    private static Arguments bad(String header, Object value, String rule) {
        return Arguments.of(header, value, rule);
    }

    @ParameterizedTest(name = "{0} = {1}")
    @MethodSource("badExchanges")
    void badHeadersFailTheExchangeBeforeAnythingIsSent(String header, Object value, String rule) throws Exception {
        useOwnEngine();
        context.addRoutes(direct("redlock:a"));
        context.start();

        Exchange failed = context.createProducerTemplate()
                .request("direct:start", exchange -> exchange.getMessage().setHeaders(Map.of(header, value)));

        assertThat(failed.getException())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(rule);
        assertThat(failed.getMessage().getHeaders()).doesNotContainKey(header);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "'', MISSING",
        "' ', MISSING",
        "nothing, UNREADABLE",
        "redlock1., UNREADABLE",
        "redlock1.AAAA, UNREADABLE"
    })
    void rejectsAnInvalidHandoverString(String text, HandoverRefusedException.Reason reason) throws Exception {
        useOwnEngine();
        context.addRoutes(direct("redlock:a?operation=adopt"));
        context.start();

        Exchange refused = context.createProducerTemplate()
                .request("direct:start", exchange -> exchange.getMessage().setHeader("redlock-handover", text));

        assertThat(refused.getException())
                .isInstanceOfSatisfying(
                        HandoverRefusedException.class,
                        exception -> assertThat(exception.reason()).isEqualTo(reason));
        assertThat(locksOf(component).held()).isZero();
    }

    private static RouteBuilder direct(String uri) {
        return new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:start").errorHandler(noErrorHandler()).to(uri);
            }
        };
    }
}
