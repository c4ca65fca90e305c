// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockComponent;
import io.camelredlock.component.RedlockConfiguration;
import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Durations that lack a unit or have a misleading one, as properties and URIs give them. */
@Isolated("captures the log")
final class DurationUnitWarningsTest {

    private static final Path CATALOGUE = Path.of("src/generated/resources/META-INF");
    private static final String BEANS = "services/org/apache/camel/bean/";

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final Main main = new Main();
    private int number = 5_000;

    @AfterEach
    void stopMain() {
        main.stop();
    }

    @ParameterizedTest
    @CsvSource({"30, 30, 'has no unit, so it means 30 ms'", "1M, 60000, 'means 1 min, not months'"})
    void everyLongOptionOfABeanWarnsAndKeepsItsValue(String typed, long millis, String warning) throws Exception {
        bean("once", RedlockIdempotentRepository.class, typed, "name", "retention", "max-hold", "timeout");
        bean("lock", RedlockPolicy.class, typed, "minHold");
        main.start();

        assertThat(main.lookup("once", RedlockIdempotentRepository.class).getRetention())
                .isEqualTo(millis);
        for (String option : new String[] {"retention", "maxHold", "timeout", "minHold"}) {
            assertThat(log.text()).contains(option + "=" + typed + " " + warning);
        }
    }

    /** Walks the catalogue, so it covers each new option too. */
    @Test
    @Tag("camel-contract")
    void everyDurationOfTheCatalogueWarns() throws Exception {
        main.start();
        CamelContext context = main.getCamelContext();
        JsonObject component = described("io/camelredlock/component/redlock.json");
        Map<String, JsonObject> ofEngine = component.getMap("componentProperties");
        assertWarnings(component.getMap("properties"), (option, value) -> endpoint("a?" + option + "=" + value));
        RedlockComponent redlock = new RedlockComponent();
        assertWarnings(
                ofEngine,
                (option, value) ->
                        redlock.getComponentPropertyConfigurer().configure(context, redlock, option, value, true));
        assertWarnings(ofEngine, binderOf(new RedlockClusterService()));
        assertWarnings(ofEngine, binderOf(new RedlockConfiguration()));
        for (String bean :
                Objects.requireNonNull(CATALOGUE.resolve(BEANS).toFile().list())) {
            JsonObject described = described(BEANS + bean).getMap("bean");
            Object target = Class.forName(described.getString("javaType"))
                    .getConstructor()
                    .newInstance();
            assertWarnings(described.getMap("properties"), binderOf(target));
        }
        assertThat(log.text()).contains("addressLag=", "resignWhenIdle=", "retention=", "catchUp=");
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

    /**
     * Gives each duration a number of its own, as text and as a number. A long counts, whatever the catalogue calls it.
     */
    private void assertWarnings(Map<String, JsonObject> options, BiConsumer<String, Object> set) {
        options.forEach((option, about) -> {
            if (about.getString("javaType").matches("(?i).*(duration|long)")) {
                for (Object value : List.of(String.valueOf(++number), ++number)) {
                    set.accept(option, value);
                    assertThat(log.text()).containsOnlyOnce(option + "=" + value + " has no unit");
                }
            }
        });
    }

    @Test
    void endpointsWarnOnceOfEachValue() throws Exception {
        main.start();

        endpoint("a?period=24&catchUp=1M&maxHold=2&minHold=1");
        assertThat(endpoint("b?period=24").getPeriod()).isEqualTo(24);

        assertThat(log.text())
                .containsOnlyOnce("period=24 has no unit")
                .contains("catchUp=1M means 1 min", "maxHold=2 has no unit", "minHold=1 has no unit");
    }

    @Test
    void clearValuesGiveNoWarning() throws Exception {
        main.start();

        endpoint("a?period=1m&catchUp=0&maxHold=1H30M&minHold=500MS&ttl=5000ms&timeout=-1");
        endpoint("b?period=PT1M");

        assertThat(log.text()).doesNotContain("DurationUnitWarnings");
    }

    /** A setter gets no text, so only the size of the number shows the mistake. */
    @ParameterizedTest
    @CsvSource({"9999, 1", "10000, 0"})
    void aRetentionBelowTheTtlWarnsOnce(long retention, int warnings) throws Exception {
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
        repository.stop();
        repository.start();

        assertThat(log.text().lines())
                .filteredOn(line -> line.contains("The retention of 'short-memory'"))
                .hasSize(warnings)
                .allMatch(line -> line.contains("is 9999 ms, less than the ttl of 10000 ms"));
    }

    private void bean(String name, Class<?> type, String value, String... options) {
        main.addInitialProperty("camel.beans." + name, "#class:" + type.getName());
        for (String option : options) {
            main.addInitialProperty("camel.beans." + name + "." + option, value);
        }
    }

    private RedlockEndpoint endpoint(String rest) {
        return main.getCamelContext().getEndpoint("redlock:" + rest, RedlockEndpoint.class);
    }
}
