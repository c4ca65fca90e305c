// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestRoutes;
import java.util.List;
import javax.sql.DataSource;
import org.apache.camel.builder.Builder;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.model.IdempotentConsumerDefinition;
import org.apache.camel.model.RouteDefinition;
import org.apache.camel.processor.aggregate.MemoryAggregationRepository;
import org.apache.camel.processor.aggregate.jdbc.JdbcAggregationRepository;
import org.apache.camel.processor.aggregate.jdbc.PostgresAggregationRepository;
import org.apache.camel.spi.AggregationRepository;
import org.apache.camel.support.PluginHelper;
import org.apache.camel.support.ResourceHelper;
import org.apache.camel.support.processor.idempotent.MemoryIdempotentRepository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The finding about an aggregator on a database. Each route that a test does not expect is a control. */
@Tag("camel-contract")
final class SharedGroupsFindingsTest extends RoutesAtRest {

    private static final String SEND = "log:batch";

    private final DataSource database = StoredGroups.emptyDatabase();
    private final StoredGroups groups = stored();
    private final RedlockIdempotentRepository once = new RedlockIdempotentRepository("batches");

    @Test
    void aClusteredRouteKeepsItsGroupsInADatabase() throws Exception {
        var transactions = new DataSourceTransactionManager(database);

        assertThat(routesWithFinding(r -> {
                    batches(r, "plain", new JdbcAggregationRepository(transactions, "orders", database))
                            .to(SEND);
                    batches(r, "postgres", new PostgresAggregationRepository(transactions, "orders", database))
                            .to(SEND);
                    batches(underPolicy(r, "policy", "timer:policy"), groups).to(SEND);
                    led(r, "caller", "timer:caller").to("direct:called");
                    led(r, "second-caller", "timer:second").to("direct:called");
                    batches(r.from("direct:called").routeId("called"), groups).to(SEND);

                    batches(r.from("timer:unclustered"), groups).to(SEND);
                    batches(r, "other", new MemoryAggregationRepository() {}).to(SEND);
                }))
                .containsExactly("called", "plain", "policy", "postgres");
    }

    @Test
    void aRecoveryThatLeavesOtherMembersAloneIsSpared() throws Exception {
        StoredGroups sameIds = stored();
        sameIds.setRecoveryByInstance(true);
        StoredGroups idOnly = stored();
        idOnly.setInstanceId("a");

        assertThat(routesWithFinding(r -> {
                    batches(r, "same-ids", sameIds).to(SEND);
                    batches(r, "id-only", idOnly).to(SEND);

                    batches(r, "off", withoutRecovery()).to(SEND);
                    batches(r, "per-instance", perInstance()).to(SEND);
                }))
                .containsExactly("id-only", "same-ids");
    }

    @Test
    void nothingSparesATimer() throws Exception {
        List<String> found = routesWithFinding(r -> {
            batches(r, "interval", withoutRecovery()).completionInterval(1000).to(SEND);
            batches(r, "timeout", perInstance()).completionTimeout(1000).to(SEND);
            skipRepeats(batches(r, "expression", groups).completionTimeout(r.header("wait")))
                    .to(SEND);
            batches(r, "second", groups)
                    .to(SEND)
                    .aggregate(r.constant(1), StoredGroups::join)
                    .aggregationRepository(stored())
                    .completionInterval(1000)
                    .to(SEND);
        });

        assertThat(found).containsExactly("expression", "interval", "second", "timeout");
        assertThat(found).map(this::cureOf).allMatch(cure -> cure.startsWith("Give each member tables of its own"));
    }

    @Test
    void onlyTheWholeCureIsSpared() throws Exception {
        assertThat(routesWithFinding(r -> {
                    skipRepeats(batches(r, "before", groups).to(SEND)).to(SEND);
                    skipRepeats(batches(r, "after", groups)).to(SEND).end().to(SEND);
                    skipRepeats(batches(r, "forces", groups).forceCompletionOnStop())
                            .to(SEND);
                    skipRepeats(batches(r, "late", groups)).eager(false).to(SEND);
                    skipRepeats(batches(r, "passes", groups))
                            .skipDuplicate(false)
                            .to(SEND);
                    batches(r, "memory", groups)
                            .idempotentConsumer(r.simple("${exchangeId}"), new MemoryIdempotentRepository())
                            .to(SEND);
                    batches(r, "key", groups)
                            .idempotentConsumer(r.simple("${exchangeId}-${date:now}"), once)
                            .to(SEND);

                    skipRepeats(batches(r, "cured", groups)).to(SEND);
                    skipRepeats(batches(r, "logs", groups).log("complete")).to(SEND);
                    batches(r, "prefix", groups)
                            .idempotentConsumer(r.simple("batch-${exchangeId}"), once)
                            .to(SEND);
                }))
                .containsExactly("after", "before", "forces", "key", "late", "memory", "passes");
    }

    @Test
    void aRouteInYamlNamesItsRepositories() throws Exception {
        member.context.getRegistry().bind("groups", groups);
        member.context.getRegistry().bind("once", once);
        String route = """
                - route:
                    id: %1$s
                    from:
                      uri: master:orders:timer:%1$s
                      steps:
                        - aggregate:
                            correlationExpression: {constant: all}
                            aggregationStrategy: '#class:org.apache.camel.processor.aggregate.UseLatestAggregationStrategy'
                            aggregationRepository: groups
                            completionSize: 9
                            steps: [%2$s]
                """;
        String send = "{to: 'log:batch'}";
        String cure = "{idempotentConsumer: {simple: '${exchangeId}', idempotentRepository: once, steps: [%s]}}"
                .formatted(send);
        String yaml = route.formatted("plain", send) + route.formatted("cured", cure);

        assertThat(findingsOf(r -> PluginHelper.getRoutesLoader(r.getContext())
                        .loadRoutes(ResourceHelper.fromString("routes.yaml", yaml))))
                .containsExactly("plain:followers-send-groups");
    }

    @Test
    void aCalledRouteIsAddedLater() throws Exception {
        assertThat(findingsOf(r -> led(r, "caller", "timer:a").to("direct:called")))
                .isEmpty();

        member.route(TestRoutes.of(
                r -> batches(r.from("direct:called").routeId("called"), groups).to(SEND)));

        assertThat(Findings.of(member.context)).containsExactly("called:followers-send-groups");
    }

    private List<String> routesWithFinding(LambdaRouteBuilder routes) throws Exception {
        return findingsOf(routes).stream()
                .filter(found -> !found.endsWith(":key-not-eager"))
                .map(found -> found.replace(":followers-send-groups", ""))
                .toList();
    }

    private static AggregateDefinition batches(RouteBuilder r, String id, AggregationRepository repository) {
        return batches(led(r, id, "timer:" + id), repository);
    }

    private static AggregateDefinition batches(RouteDefinition route, AggregationRepository repository) {
        return route.aggregate(Builder.constant(1), StoredGroups::join)
                .aggregationRepository(repository)
                .completionSize(9);
    }

    private IdempotentConsumerDefinition skipRepeats(AggregateDefinition batch) {
        return batch.idempotentConsumer(Builder.simple("${exchangeId}"), once);
    }

    private StoredGroups stored() {
        return new StoredGroups(database, "orders", "a", new Journal());
    }

    private StoredGroups withoutRecovery() {
        StoredGroups off = stored();
        off.setUseRecovery(false);
        return off;
    }

    private StoredGroups perInstance() {
        StoredGroups own = stored();
        own.setRecoveryByInstance(true);
        own.setInstanceId("a");
        return own;
    }
}
