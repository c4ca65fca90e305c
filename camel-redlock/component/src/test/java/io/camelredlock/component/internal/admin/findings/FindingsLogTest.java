// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.properties.PropertiesComponent;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.spi.PropertiesSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("reads the log")
@Tag("camel-contract")
final class FindingsLogTest extends WithoutRedis {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "admin.findings.ClusteredRouteWarnings | Route 'caller' has an aggregator in memory | open-groups",
                "admin.findings.ClusteredSubRouteWarning | Route 'called' begins with direct: and has | called-route-stops-first",
                "exchange.outage.SourceRoutes | Route 'sorted' can lose messages: a good exchange fails if | read-lock-kept",
                "lock.repository.RepositoryRouteCheck | Route 'sorted' uses | key-not-eager"
            })
    void aLineKeepsItsLoggerLevelAndOpeningWords(String logger, String opening, String id, @TempDir Path inbox)
            throws Exception {
        startStandingStill(r -> {
            r.from(
                            "file:" + inbox
                                    + "?sortBy=file:name&readLock=idempotent&readLockRemoveOnRollback=false&idempotentRepository=#class:org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository")
                    .routeId("sorted")
                    .to("redlock:a")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("a"))
                    .eager(false)
                    .stop();
            clustered(r, "caller")
                    .to("direct:called")
                    .aggregate(r.body(), AggregationStrategies.useLatest())
                    .completionSize(2)
                    .stop();
            clustered(r, "called").stop();
        });

        assertThat(linesWith("[" + id + "]"))
                .singleElement()
                .asString()
                .contains("WARN io.camelredlock.component.internal." + logger + " - " + opening)
                .endsWith(". [" + id + "]");
    }

    @Test
    void aRouteThatIsAddedLaterGetsOneLineWithoutBeingAsked() throws Exception {
        startStandingStill(r -> clustered(r, "first").to("direct:between"));
        RouteBuilder.addRoutes(context, r -> r.from("direct:between").to("direct:called"));
        RouteBuilder.addRoutes(context, r -> clustered(r, "called").stop());
        assertThat(linesWith("[called-route-stops-first]")).hasSize(1);

        RouteBuilder.addRoutes(context, r -> clustered(r, "second").to("direct:called"));

        assertThat(Findings.of(context)).containsExactly("called:called-route-stops-first");
        assertThat(linesWith("[called-route-stops-first]")).hasSize(1);
    }

    @Test
    void anAcknowledgedFindingHasNoLineButAnUnknownIdHas() throws Exception {
        context.getPropertiesComponent().addInitialProperty("camel.redlock.acknowledged.known", "queue-in-memory");
        context.getPropertiesComponent().addInitialProperty("camel.redlock.acknowledged.right", "open-group,");

        startStandingStill(r -> {
            r.from("master:n:seda:a").routeId("known").stop();
            r.from("master:n:seda:b").routeId("open").stop();
            r.from("master:n:timer:c").routeId("right").stop();
        });

        assertThat(linesWith("[queue-in-memory]")).singleElement().asString().contains("Route 'open'");
        assertThat(linesWith("is not the id"))
                .singleElement()
                .asString()
                .contains("WARN")
                .endsWith(
                        "camel.redlock.acknowledged.right names 'open-group', which is not the id of a finding. The nearest id is open-groups");
    }

    @Test
    void anUnreadablePropertyHasALineAndAcknowledgesNothing() throws Exception {
        context.getPropertiesComponent().addPropertiesSource(new PropertiesSource() {
            @Override
            public String getName() {
                return "vault";
            }

            @Override
            public @Nullable String getProperty(String key) {
                if (key.endsWith(".broken")) {
                    throw new IllegalStateException("The vault is sealed.");
                }
                return null;
            }
        });
        context.getPropertiesComponent().addInitialProperty("camel.redlock.acknowledged.known", "queue-in-memory");

        startStandingStill(r -> {
            r.from("master:n:seda:a").routeId("broken").stop();
            r.from("master:n:seda:b").routeId("known").stop();
        });

        assertThat(linesWith("could not be read"))
                .singleElement()
                .asString()
                .contains("WARN", "camel.redlock.acknowledged.broken");
        assertThat(Findings.of(context)).containsExactly("broken:queue-in-memory");
    }

    @Test
    void aCheckThatThrowsHasOneLine() throws Exception {
        RouteFindings.of(context).add(Check.of(FindingsLogTest.class, outline -> {
            throw new NoClassDefFoundError("a class of another release");
        }));

        outlineOf(r -> r.from("direct:a").routeId("a").stop());

        assertThat(Findings.of(context)).containsExactly("a:unchecked");
        assertThat(linesWith("[unchecked]")).singleElement().asString().contains("WARN", "Route 'a'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBraceInTheIdOfARouteNamesNoId(boolean ignoresMissing) throws Exception {
        ((PropertiesComponent) context.getPropertiesComponent()).setIgnoreMissingProperty(ignoresMissing);

        outlineOf(r -> r.from("direct:a").routeId("GET /orders/{id}").stop());

        assertThat(linesWith("camel.redlock.acknowledged")).isEmpty();
    }

    /** Camel then answers every key with its placeholder. */
    @Test
    void aMissingPropertyThatCamelIgnoresNamesNoId() throws Exception {
        ((PropertiesComponent) context.getPropertiesComponent()).setIgnoreMissingProperty(true);

        outlineOf(r -> r.from("direct:a").stop());

        assertThat(linesWith("is not the id")).isEmpty();
    }

    private static RouteDefinition clustered(RouteBuilder r, String id) {
        try {
            return r.from("direct:" + id).routeId(id).routePolicy(ClusteredRoutePolicy.forNamespace("n"));
        } catch (Exception refused) {
            throw new IllegalStateException(refused);
        }
    }

    private void startStandingStill(Consumer<RouteBuilder> routes) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(DeadNodes.dead(1));
        service.setKeyPrefix("redlock:");
        context.addService(service);
        context.setAutoStartup(false);
        outlineOf(routes);
    }

    private List<String> linesWith(String text) {
        return log.text().lines().filter(line -> line.contains(text)).toList();
    }
}
