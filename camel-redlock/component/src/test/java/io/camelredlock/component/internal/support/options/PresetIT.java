// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.internal.admin.monitor.EngineMonitor;
import io.camelredlock.core.Lease;
import io.camelredlock.core.Redlock;
import io.camelredlock.core.RedlockOptions;
import io.camelredlock.core.Takeover;
import io.camelredlock.core.internal.takeover.InfoLog;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.PropertyBindingSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code preset=failover} sets, and what it leaves to the user. */
@Isolated("captures the log")
final class PresetIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final InfoLog log = new InfoLog(EngineMonitor.class);
    private final DefaultCamelContext context = new DefaultCamelContext();

    @AfterEach
    void stopContext() {
        context.stop();
        log.close();
    }

    private <T> T with(T bean, String options) {
        context.build();
        for (String option : options.split(" ", -1)) {
            String[] parts = option.split("=", 2);
            PropertyBindingSupport.build()
                    .withMandatory(true)
                    .withConfigurer(bean instanceof RedlockComponent own ? own.getComponentPropertyConfigurer() : null)
                    .bind(context, bean, parts[0], parts[1]);
        }
        return bean;
    }

    private RedlockComponent component(String options) {
        return with(context.getComponent("redlock", RedlockComponent.class), options);
    }

    private RedlockConfiguration serviceWith(String options) {
        return with(new RedlockClusterService(), options + " keyPrefix=redlock:")
                .getConfiguration();
    }

    private RedlockOptions rulesOf(RedlockClusterService service) {
        service.setCamelContext(context);
        service.setNodes("127.0.0.1:1");
        service.setKeyPrefix("redlock:");
        return EngineOptions.of(service::getConfiguration, service).rules();
    }

    private static String summary(RedlockOptions rules) {
        return rules.takeover() + " " + rules.ttl().toMillis() + " "
                + rules.extendPeriod().toMillis() + " " + rules.stepDownMargin().toMillis();
    }

    @ParameterizedTest
    @CsvSource({
        "preset=failover, ROLL_CALL 20000 1000 2000",
        "preset=FAIL_OVER, ROLL_CALL 20000 1000 2000",
        "preset=failover ttl=45s, ROLL_CALL 45000 2250 4500",
        "ttl=45s preset=failover, ROLL_CALL 45000 2250 4500",
        "preset=failover ttl=10s, ROLL_CALL 10000 500 1000",
        "ttl=10s preset=failover, ROLL_CALL 10000 500 1000",
        "ttl=100ms preset=failover, ROLL_CALL 100 10 10",
        "takeover=guarded extendPeriod=3s preset=failover, GUARDED 20000 3000 2000",
        "preset=failover stepDownMargin=0s takeover=strict, STRICT 20000 1000 0",
        "preset=failover preset=, ROLL_CALL 10000 2500 2000"
    })
    void optionOfTheUserWinsInAnyOrder(String options, String expected) {
        assertThat(summary(rulesOf(with(new RedlockClusterService(), options)))).isEqualTo(expected);

        RedlockComponent component = component(options + " nodes=127.0.0.1:1 keyPrefix=redlock:");
        assertThat(summary(
                        EngineOptions.of(component::getConfiguration, component).rules()))
                .isEqualTo(expected);
    }

    @Test
    void unknownPresetIsRefused() {
        assertThatThrownBy(() -> new RedlockConfiguration().setPreset("fast"))
                .hasMessage("preset fast must be one of [failover]");
    }

    @ParameterizedTest
    @CsvSource({"preset=failover, preset=failover ttl=45s", "takeover=rollCall ttl=20s extendPeriod=1s, preset=failover"
    })
    void componentMayRepeatWhatItsServiceHas(String ofComponent, String ofService) {
        SharedEngineOptionCheck.check(component(ofComponent).getConfiguration(), serviceWith(ofService));
    }

    @Test
    void presetOfAComponentThatSharesAnEngineIsNotIgnored() {
        RedlockConfiguration component = component("preset=failover").getConfiguration();

        assertThatThrownBy(() -> SharedEngineOptionCheck.check(component, serviceWith("preset=")))
                .hasMessageContaining("preset 'failover'")
                .hasMessageNotContaining("ttl");
    }

    @ParameterizedTest
    @ValueSource(strings = {"preset=failover", "takeover=rollCall"})
    void oneAddressNeedsNoLag(String option, RedisNodes nodes) throws Exception {
        try (TestMember member = TestMember.of(nodes, "a")) {
            with(member.service, option);

            Redlock engine = member.start().service.redlock();

            await().until(() -> engine.failoverObstacle().isEmpty());
        }
    }

    @Test
    void theFormerModeConfirmedNamesThePreset() {
        assertThatThrownBy(() -> serviceWith("takeover=confirmed")).hasStackTraceContaining("preset=failover");
        assertThatThrownBy(() -> component("takeover=CONFIRMED")).hasStackTraceContaining("preset=failover");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes=127.0.0.1:1 maxTtl=10s       | must be at most maxTtl
            nodes=127.0.0.1:1 extendPeriod=13s | leave too little of ttl
            """)
    void errorAboutAnOptionOfThePresetNamesThePreset(String options, String refusal) {
        assertThat(refusalOf(options + " preset=failover"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(refusal, "(preset=failover sets ttl=20000ms");
    }

    @ParameterizedTest
    @CsvSource({"retryCount=-5, retryCount", "ttl=15s maxTtl=10s, maxTtl"})
    void errorAboutAnOptionOfTheUserDoesNotBlameThePreset(String options, String refusal) {
        assertThat(refusalOf(options + " nodes=127.0.0.1:1 preset=failover"))
                .hasMessageContaining(refusal)
                .hasMessageNotContaining("preset");
    }

    /** Returns the innermost cause, because the report of a failed start may show no other. */
    private Throwable refusalOf(String options) {
        Throwable failure = catchThrowable(() -> {
            context.addService(with(new RedlockClusterService(), options + " keyPrefix=redlock:"));
            context.start();
        });
        while (failure.getCause() != null) {
            failure = failure.getCause();
        }
        return failure;
    }

    @Test
    void conflictWithThePresetOfTheServiceNamesThePreset() {
        RedlockConfiguration component = component("ttl=15s").getConfiguration();
        RedlockConfiguration service = serviceWith("preset=failover");

        assertThatThrownBy(() -> SharedEngineOptionCheck.check(component, service))
                .hasMessageContainingAll("the service has '20000'", "preset=failover sets");
    }

    @Test
    void startLogsOnlyWhatThePresetHasSet(RedisNodes nodes) {
        RedlockComponent component = component("nodes=" + nodes.addresses()
                + " keyPrefix=redlock: preset=failover addressLag=0s ttl=10s stepDownMargin=3s");
        context.start();

        assertThat(component.redlock().options().takeover()).isEqualTo(Takeover.ROLL_CALL);
        assertThat(log.lines().stream().filter(line -> line.contains("preset=")))
                .singleElement()
                .asString()
                .endsWith("preset=failover sets extendPeriod=500ms");
    }

    @Test
    void runsBesideAMemberThatSpellsTheSettingsOut(RedisNodes nodes) throws Exception {
        try (TestMember brief = TestMember.of(nodes, "brief");
                TestMember spelled = TestMember.of(nodes, "spelled")) {
            with(spelled.service, "addressLag=0s takeover=rollCall ttl=20s extendPeriod=2s stepDownMargin=2s");
            Redlock other = spelled.start().service.redlock();
            assertThat(log.lines()).noneMatch(line -> line.contains("preset="));
            with(brief.service, "addressLag=0s preset=failover");
            Redlock own = brief.start().service.redlock();
            await().until(() ->
                    own.failoverObstacle().isEmpty() && other.failoverObstacle().isEmpty());

            Lease held = own.acquire(own.request("order").timeout(PATIENCE)).orElseThrow();
            assertThat(other.tryAcquire("order")).isEmpty();
            held.release();
            assertThat(other.acquire(other.request("order").timeout(PATIENCE))).isPresent();
            assertThat(String.join("\n", log.lines()))
                    .contains("sets ttl=20000ms, extendPeriod=1000ms, stepDownMargin=2000ms");
        }
    }
}
