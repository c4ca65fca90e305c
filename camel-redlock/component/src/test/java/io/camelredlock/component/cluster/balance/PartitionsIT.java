// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.cluster.balance;

import static io.camelredlock.component.Internals.viewsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.Journal;
import io.camelredlock.component.fixture.TestMember;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.testkit.RedisNodes;
import io.camelredlock.testkit.RedisNodesExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.Route;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.main.Main;
import org.apache.camel.support.DefaultContextReloadStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One route per partition, from a route template. */
final class PartitionsIT {

    @RegisterExtension
    static final RedisNodesExtension REDIS = RedisNodesExtension.of(1);

    private final Journal journal = new Journal();

    @Test
    void camelMainRunsPartitionsFromPropertiesAlone(@TempDir Path inbox) throws Exception {
        List<String> tenants = List.of("acme", "globex", "initech");
        for (String tenant : tenants) {
            Files.writeString(Files.createDirectory(inbox.resolve(tenant)).resolve("order"), tenant);
        }
        Main main = new Main();
        main.setPropertyPlaceholderLocations("classpath:examples/partitions.properties");
        main.setInitialProperties(Map.of("redis.nodes", REDIS.nodes().addresses(), "inbox", inbox.toString()));
        main.bind("work", (Processor) this::writeRouteAndBody);
        main.configure().withRoutesIncludePattern("classpath:examples/partitions.yaml");
        main.addInitialProperty("camel.cluster.redlock.partitions.big-shard", "1");
        main.configure().addRoutesBuilder(new RouteBuilder() {
            @Override
            public void configure() {
                routeTemplate("big-Shard")
                        .templateParameter("partition")
                        .from("master:s{{partition}}:direct:s")
                        .stop();
            }
        });
        main.start();
        try {
            await().untilAsserted(() -> assertThat(journal.entries())
                    .containsExactlyInAnyOrder("tenant-acme acme", "tenant-globex globex", "tenant-initech initech"));
            assertThat(main.getCamelContext()
                            .hasService(RedlockClusterService.class)
                            .isBalance())
                    .isTrue();
            assertThat(main.getCamelContext().getRoute("big-Shard-0")).isNotNull();
        } finally {
            main.stop();
        }
    }

    private void writeRouteAndBody(Exchange exchange) {
        journal.write(exchange.getFromRouteId() + " " + exchange.getMessage().getBody(String.class));
    }

    @Test
    void membersWithDifferentListsRunEachPartitionOnce(RedisNodes nodes) throws Exception {
        try (TestMember before = member(nodes, "before", "a,b,c").start();
                TestMember after = member(nodes, "after", "b,c,d").start()) {
            await().until(() -> journal.entries().size() == 4);

            assertThat(journal.entries()).containsExactlyInAnyOrder("a", "b", "c", "d");
            for (String shared : List.of("shard-b", "shard-c")) {
                assertThat(before.consumes(shared)).isNotEqualTo(after.consumes(shared));
            }
        }
    }

    @Test
    void aNumberCountsFromZeroAndTheRoutesSurviveARestart(RedisNodes nodes) throws Exception {
        try (TestMember member = member(nodes, "a", "2").start()) {
            member.context.stop();
            member.start();

            assertThat(routes(member)).containsExactlyInAnyOrder("shard-0", "shard-1");
            await().until(() -> journal.has("0") && journal.has("1"));
        }
    }

    @Test
    void aServiceThatIsAddedToAStartedContextAddsItsRoutes(RedisNodes nodes) throws Exception {
        try (TestMember member = member(nodes, "a", "late")) {
            member.context.start();
            member.addService();

            await().until(() -> journal.has("late"));
        }
    }

    @Test
    @Tag("camel-contract")
    void theRoutesComeBackAfterAReloadOfTheContext(RedisNodes nodes) throws Exception {
        try (TestMember member = member(nodes, "a", "reloaded").start()) {
            await().until(() -> journal.has("reloaded"));
            DefaultContextReloadStrategy reload = new DefaultContextReloadStrategy();
            member.context.addService(reload);

            reload.onReload("a new secret");

            assertThat(routes(member)).containsExactly("shard-reloaded");
            await().until(() -> journal.count("reloaded") > 1);
        }
    }

    @Test
    @Tag("camel-contract")
    void healthNamesAMissingRouteUntilItsTemplateIsLoadedAgain(RedisNodes nodes) throws Exception {
        try (TestMember member = member(nodes, "a", "edited").start()) {
            member.context.getRouteController().removeAllRoutes();
            member.context.removeRouteTemplates("*");
            assertThat(viewsOf(member.service).report().asMap())
                    .containsEntry("missingPartitions", List.of("shard-edited"));

            member.route(TestRoutes.of(r -> r.routeTemplate("shard")
                    .templateParameter("partition")
                    .from("master:shard-{{partition}}:timer:{{partition}}?delay=0&repeatCount=1")
                    .process(journal.step("new template"))));

            await().until(() -> journal.has("new template"));
            assertThat(viewsOf(member.service).report().asMap()).doesNotContainKey("missingPartitions");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "shard | 0   | partitions.shard is 0, but a number of partitions must be between 1 and 10000",
                "shard | a,a | partitions.shard has the name 'a' twice",
                "shrad | a   | partitions.shrad must name one route template. The context has [shard]"
            })
    void aBadValueFailsTheStartBeforeAnyTraffic(String template, String value, String message) throws Exception {
        long scripts = REDIS.nodes().get(0).calls("evalsha");
        try (TestMember member = member(REDIS.nodes(), "a", "1")) {
            member.service.setPartitions(Map.of(template, value));

            assertThatThrownBy(member::start).hasMessageContaining(message);
        }
        assertThat(REDIS.nodes().get(0).calls("evalsha")).isEqualTo(scripts);
    }

    @Test
    void aBadWeightIsRefusedByName(RedisNodes nodes) {
        try (TestMember member = TestMember.of(nodes, "a").withShortTtl()) {
            assertThatThrownBy(() -> member.service.setWeight(-1))
                    .hasMessage("weight -1 must be between 0 (a standby) and 1000");
            member.service.setWeight(0);

            assertThatThrownBy(member::start).hasMessageContaining("weight 0 has no effect without balance=true");
        }
    }

    private static Stream<String> routes(TestMember member) {
        return member.context.getRoutes().stream().map(Route::getRouteId);
    }

    /**
     * Each partition writes its name once at each gain. The step has an id, which must not collide between the routes.
     */
    private TestMember member(RedisNodes nodes, String name, String partitions) throws Exception {
        TestMember member = TestMember.of(nodes, name).withShortTtl();
        RedlockClusterService service = member.service;
        service.setBalance(true);
        service.setPartitions(Map.of("shard", partitions));
        return member.route(new RouteBuilder() {
            @Override
            public void configure() {
                routeTemplate("shard")
                        .templateParameter("partition")
                        .from("master:shard-{{partition}}:timer:{{partition}}?delay=0&repeatCount=1")
                        .setBody(constant("{{partition}}"))
                        .process(exchange -> journal.write(exchange.getMessage().getBody(String.class)))
                        .id("work");
            }
        });
    }
}
