// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.options;

import static io.camelredlock.component.fixture.DeadNodes.dead;
import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockEndpoint;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Durations that lack a unit or have a misleading one, as properties and URIs give them. */
@Isolated("captures the log")
final class UnitWarningsTest {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    private final Main main = new Main();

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
    void clearValuesAndShortOptionsGiveNoWarning() throws Exception {
        main.start();

        endpoint("a?period=1m&catchUp=0&maxHold=1H30M&minHold=500MS&ttl=5000&timeout=1M");
        endpoint("b?period=PT1M");

        assertThat(log.text()).doesNotContain("UnitWarnings");
    }

    /** A setter gets no text, so only the size of the number shows the mistake. */
    @ParameterizedTest
    @CsvSource({"9999, 1", "10000, 0"})
    void aRetentionBelowTheTtlWarnsOnce(long retention, int warnings) throws Exception {
        RedlockIdempotentRepository repository = new RedlockIdempotentRepository("short-memory");
        repository.setRetention(retention);
        main.addInitialProperty("camel.component.redlock.nodes", dead(1));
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
