// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.RedlockIdempotentRepository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.camel.CamelContext;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.apache.camel.support.PropertyBindingSupport;
import org.apache.camel.util.json.JsonObject;
import org.apache.camel.util.json.Jsoner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Durations that lack a unit or have a misleading one, as properties and URIs give them. */
final class DurationUnitsTest {

    private static final Path CATALOGUE = Path.of("src/generated/resources/META-INF");
    private static final String BEANS = "services/org/apache/camel/bean/";
    private static final Set<String> NEED_A_UNIT = Set.of("addressLag", "retention", "catchUp", "maxHold");

    private final Main main = new Main();
    private final Set<String> checked = new HashSet<>();

    @AfterEach
    void stopMain() {
        main.stop();
    }

    @ParameterizedTest
    @CsvSource({"30, has no unit", "1M, could mean minutes or months"})
    void aDoubtfulRetentionStopsTheStart(String typed, String advice) {
        main.addInitialProperty("camel.beans.once", "#class:" + RedlockIdempotentRepository.class.getName());
        main.addInitialProperty("camel.beans.once.retention", typed);

        assertThatThrownBy(main::start).hasStackTraceContaining("retention: '" + typed + "' " + advice);
    }

    /** Walks the catalogue, so it covers each new option too. */
    @Test
    @Tag("camel-contract")
    void everyDurationOfTheCatalogueIsChecked() throws Exception {
        main.start();
        CamelContext context = main.getCamelContext();
        JsonObject component = described("io/camelredlock/component/redlock.json");
        Map<String, JsonObject> ofEngine = component.getMap("componentProperties");
        assertChecked(component.getMap("properties"), (option, value) -> endpoint("a?" + option + "=" + value));
        RedlockComponent redlock = new RedlockComponent();
        assertChecked(
                ofEngine,
                (option, value) ->
                        redlock.getComponentPropertyConfigurer().configure(context, redlock, option, value, true));
        assertChecked(ofEngine, binderOf(new RedlockClusterService()));
        assertChecked(ofEngine, binderOf(new RedlockConfiguration()));
        for (String bean :
                Objects.requireNonNull(CATALOGUE.resolve(BEANS).toFile().list())) {
            JsonObject described = described(BEANS + bean).getMap("bean");
            Object target = Class.forName(described.getString("javaType"))
                    .getConstructor()
                    .newInstance();
            assertChecked(described.getMap("properties"), binderOf(target));
        }
        assertThat(checked).containsAll(NEED_A_UNIT).contains("resignWhenIdle", "ttl");
    }

    private static JsonObject described(String file) throws Exception {
        return (JsonObject) Jsoner.deserialize(Files.readString(CATALOGUE.resolve(file)));
    }

    private BiConsumer<String, Object> binderOf(Object bean) {
        return (option, value) -> PropertyBindingSupport.build()
                .withCamelContext(main.getCamelContext())
                .withTarget(bean)
                .withProperty(option, value)
                .bind();
    }

    /** Gives each duration as text and as a number. A long counts, whatever the catalogue calls it. */
    private void assertChecked(Map<String, JsonObject> options, BiConsumer<String, Object> set) {
        options.forEach((option, about) -> {
            if (about.getString("javaType").matches("(?i).*(duration|long)")) {
                checked.add(option);
                assertThatThrownBy(() -> set.accept(option, "1M")).hasStackTraceContaining(option + ": '1M' could");
                set.accept(option, "5000");
                set.accept(option, 5_000);
            }
            if (NEED_A_UNIT.contains(option)) {
                for (Object value : List.of("1", "999", 999)) {
                    assertThatThrownBy(() -> set.accept(option, value))
                            .hasStackTraceContaining(option + ": '" + value + "' has no unit");
                }
            }
        });
    }

    @Test
    void clearValuesAndOtherBareNumbersAreAccepted() throws Exception {
        main.start();

        assertThat(endpoint("a?period=24&catchUp=0&maxHold=1H30M&minHold=500MS"))
                .returns(24L, RedlockEndpoint::getPeriod)
                .returns(5_400_000L, RedlockEndpoint::getMaxHold)
                .returns(500L, RedlockEndpoint::getMinHold);
        assertThat(endpoint("b?period=PT1M&maxHold=1000&catchUp=999ms"))
                .returns(60_000L, RedlockEndpoint::getPeriod)
                .returns(1_000L, RedlockEndpoint::getMaxHold);
    }

    /** A setter gets no text, so only the size of the number shows the mistake. */
    @Test
    void aRetentionBelowTheTtlStopsTheStart() {
        assertThatThrownBy(() -> startWithRetention(9_999))
                .hasStackTraceContaining("retention of 'short-memory' is 9999 ms, less than the ttl of 10000 ms");
    }

    @Test
    void aRetentionMayEqualTheTtl() {
        assertThatNoException().isThrownBy(() -> startWithRetention(10_000));
    }

    private void startWithRetention(long retention) {
        RedlockIdempotentRepository repository = new RedlockIdempotentRepository("short-memory");
        repository.setRetention(retention);
        main.addInitialProperty("camel.component.redlock.nodes", dead(1));
        main.addInitialProperty("camel.component.redlock.key-prefix", "redlock:");
        main.configure().addRoutesBuilder(new RouteBuilder() {
            @Override
            public void configure() {
                from("direct:in").idempotentConsumer(body(), repository).log("new");
            }
        });
        main.start();
    }

    private RedlockEndpoint endpoint(String rest) {
        return main.getCamelContext().getEndpoint("redlock:" + rest, RedlockEndpoint.class);
    }
}
