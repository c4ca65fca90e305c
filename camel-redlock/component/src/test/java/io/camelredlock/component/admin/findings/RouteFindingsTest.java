// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockAdmin;
import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockDevConsole;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RouteFinding;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.internal.admin.findings.Check;
import io.camelredlock.component.internal.admin.findings.RouteFindings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.camel.builder.AdviceWith;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.file.cluster.FileLockClusterService;
import org.apache.camel.console.DevConsole.MediaType;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.impl.cluster.ClusteredRoutePolicy;
import org.apache.camel.main.Main;
import org.apache.camel.util.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of findings, in a context that reaches no Redis, and so never leads. */
@Tag("camel-contract")
final class RouteFindingsTest {

    private static final String KEY = "camel.redlock.acknowledged.";

    private final DefaultCamelContext context = new DefaultCamelContext();
    private final RedlockClusterService service = new RedlockClusterService();
    private final RedlockAdmin admin = new RedlockAdmin(context, null, "a test");

    @TempDir
    Path inbox;

    @BeforeEach
    void createContext() throws Exception {
        context.disableJMX();
        context.setAutoStartup(false);
        service.setNodes(DeadNodes.dead(1));
        service.setKeyPrefix("redlock:");
    }

    @AfterEach
    void stopContext() {
        context.stop();
    }

    @Test
    void reasonsThatCoincideAreFindingsOfTheirOwn() throws Exception {
        start(r -> risky(r, "inbox"));

        assertThat(Findings.of(context)).containsExactly("inbox:files-remembered-in-memory", "inbox:pre-move");
        RouteFinding last = admin.findings().get(1);
        assertThat(last.harm())
                .startsWith("Route 'inbox' takes its files with preMove. ")
                .endsWith(".");
        assertThat(last.cure()).startsWith("Remove preMove").endsWith(".");
    }

    @Test
    void theOverviewAndTheConsoleListThemIfThereAreAny() throws Exception {
        acknowledge("inbox", "pre-move");
        start(r -> r.from("master:n:timer:right").stop());
        assertThat(admin.overview()).containsOnlyKeys("services", "components");

        RouteBuilder.addRoutes(context, r -> risky(r, "inbox"));

        RedlockDevConsole console = new RedlockDevConsole();
        console.setCamelContext(context);
        JsonObject json = (JsonObject) console.call(MediaType.JSON);
        assertThat(admin.overview().get("findings")).isEqualTo(json.get("findings"));
        assertThat(json.toJson())
                .containsSubsequence(
                        "\"findings\":[{\"id\":\"files-remembered-in-memory\",\"routeId\":\"inbox\"",
                        "\"acknowledged\":[{\"id\":\"pre-move\"");
        assertThat((String) console.call(MediaType.TEXT))
                .containsPattern(
                        "Finding: Route 'inbox' .* \\[files-remembered-in-memory]\nAcknowledged: .* \\[pre-move]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theListFollowsRoutesThatComeAndGo(boolean isCallerFirst) throws Exception {
        start(r -> risky(r, "inbox"));
        List<String> order = isCallerFirst ? List.of("caller", "called") : List.of("called", "caller");

        context.removeRoute("inbox");
        for (String id : order) {
            assertThat(Findings.of(context)).isEmpty();
            RouteBuilder.addRoutes(
                    context,
                    r -> r.from("direct:" + id)
                            .routeId(id)
                            .routePolicy(ClusteredRoutePolicy.forNamespace("n"))
                            .to(id.equals("caller") ? "direct:called" : "log:done"));
        }
        assertThat(Findings.of(context)).containsExactly("called:called-route-stops-first");

        context.removeRoute(order.get(0));
        assertThat(Findings.of(context)).isEmpty();
    }

    @Test
    void aContextThatDoesNotRunGivesNoList() throws Exception {
        context.addService(service);
        RouteBuilder.addRoutes(context, r -> risky(r, "inbox"));
        assertThatIllegalStateException().isThrownBy(admin::findings).withMessageContaining("Start it first");

        context.start();
        context.suspend();
        assertThat(admin.findings()).hasSize(2);

        context.stop();
        assertThatIllegalStateException().isThrownBy(admin::findings);
        assertThat(admin.overview()).doesNotContainKey("findings");

        context.addService(service);
        context.start();
        assertThat(Findings.of(context)).containsExactly("inbox:files-remembered-in-memory", "inbox:pre-move");
    }

    @Test
    void aClusteredRouteIsUncheckedUntilTheContextHasOurService() throws Exception {
        FileLockClusterService other = new FileLockClusterService();
        other.setRoot(inbox.resolve("locks").toString());
        context.addService(other);
        RouteBuilder.addRoutes(
                context, r -> r.from("master:n:timer:a").routeId("a").stop());
        context.start();
        assertThat(Findings.of(context)).containsExactly("a:unchecked");

        context.addService(service);
        assertThat(Findings.of(context)).isEmpty();
    }

    @Test
    void aCheckThatThrowsFailsNoStartAndHidesNoOtherFinding() throws Exception {
        RouteFindings.of(context).add(Check.of(RouteFindingsTest.class, outline -> {
            throw new NoClassDefFoundError("a class of another release");
        }));

        start(r -> risky(r, "inbox"));

        assertThat(Findings.of(context))
                .containsExactly("inbox:files-remembered-in-memory", "inbox:pre-move", "inbox:unchecked");
    }

    @Test
    void theRepositoryIsCheckedBeforeAnyConsumerStarts() throws Exception {
        context.getRegistry().bind("once", new RedlockIdempotentRepository("inbox"));

        start(r -> r.from("file:" + inbox + "?idempotentRepository=#once&idempotentKey=${file:name}")
                .routeId("inbox")
                .stop());

        assertThat(Findings.of(context)).containsExactly("inbox:repository-refused");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> context.getRouteController().startRoute("inbox"))
                .withMessageContaining("Route 'inbox' cannot use");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "inbox | inbox | pre-move | files-remembered-in-memory",
                "inbox | inbox | ' Files-Remembered-In-Memory , ,PRE-MOVE ' | ''",
                "inbox | inbox[0] | files-remembered-in-memory | pre-move",
                "inbox | inbox | '' | files-remembered-in-memory pre-move",
                "inbox | inbox | premove | files-remembered-in-memory pre-move",
                "inbox | other | pre-move | files-remembered-in-memory pre-move",
                "in:pre-move | in-pre-move | files-remembered-in-memory | pre-move"
            })
    void aPropertyAcknowledgesTheFindingsThatItNames(String route, String key, String ids, String open)
            throws Exception {
        acknowledge(key, ids);

        start(r -> risky(r, route));

        assertThat(String.join(
                        " ", admin.findings().stream().map(RouteFinding::id).toList()))
                .isEqualTo(open);
    }

    @Test
    void aTemplateCoversItsPartitionsOnly() throws Exception {
        acknowledge("tenant", "files-remembered-in-memory");
        acknowledge("tenant-a", "pre-move");
        service.setPartitions(Map.of("tenant", "a,b"));

        start(r -> {
            r.routeTemplate("tenant")
                    .templateParameter("partition")
                    .from("master:{{partition}}:file:" + inbox + "/{{partition}}?noop=true&preMove=busy")
                    .stop();
            risky(r, "tenant-list");
        });

        assertThat(Findings.of(context))
                .containsExactly("tenant-b:pre-move", "tenant-list:files-remembered-in-memory", "tenant-list:pre-move");
    }

    @Test
    void camelMainReadsThePropertyAndNeedsNoBroker() {
        Main main = new Main();
        main.addInitialProperty("camel.main.auto-startup", "false");
        main.addInitialProperty("camel.main.endpoint-lazy-start-producer", "true");
        main.addInitialProperty("camel.main.jmx-enabled", "false");
        main.addInitialProperty(KEY + "auditNotes", "pre-move");
        main.bind("cluster", service);
        main.configure().addRoutesBuilder(new RouteBuilder() {
            @Override
            public void configure() {
                risky(this, "auditNotes");
                String broker = DeadNodes.dead(2);
                from("kafka:in?brokers=" + broker).to("paho-mqtt5:out?brokerUrl=tcp://" + broker);
            }
        });
        main.start();
        try {
            assertThat(Findings.of(main.getCamelContext())).containsExactly("auditNotes:files-remembered-in-memory");
        } finally {
            main.stop();
        }
    }

    @Test
    void aCureThatAdvisesAHandlerWarnsOfASplitWithStopOnException() throws Exception {
        start(r -> {
            r.from("master:n:kafka:a?groupId=b").stop();
            r.from("seda:orders").to("redlock:orders").log("locked");
        });

        assertThat(new RedlockAdmin(context, null, "a test").findings())
                .filteredOn(found -> found.id().matches("kafka-skips-record|queue-in-memory"))
                .hasSize(2)
                .allSatisfy(found -> assertThat(found.cure()).contains("stopOnException", "drops the remaining parts"));
    }

    /** The controller ignores the context's autoStartup, which is why the manual's test switches it off. */
    @Test
    void aSupervisingControllerHidesNoFinding() throws Exception {
        context.getRouteController().supervising().setInitialDelay(500);

        start(r -> {
            risky(r, "inbox");
            r.from("direct:plain").routeId("plain").stop();
            r.from("master:n:seda:later").routeId("later").autoStartup(false).stop();
        });

        assertThat(Findings.of(context))
                .containsExactly("inbox:files-remembered-in-memory", "inbox:pre-move", "later:queue-in-memory");
        await().until(() -> context.getRouteController().getRouteStatus("plain").isStarted());
        context.removeRoute("later");
        assertThat(Findings.of(context)).containsExactly("inbox:files-remembered-in-memory", "inbox:pre-move");
    }

    /** The manual warns of this. */
    @Test
    void aReplacedConsumerTakesItsFindingsAlong() throws Exception {
        context.addService(service);
        RouteBuilder.addRoutes(context, r -> risky(r, "inbox"));
        AdviceWith.adviceWith(context, "inbox", false, route -> route.replaceFromWith("master:n:direct:test"));

        context.start();

        assertThat(Findings.of(context)).isEmpty();
    }

    private void risky(RouteBuilder r, String id) {
        r.from("master:n:file:" + inbox.resolve(id.replace(':', '-')) + "?noop=true&preMove=busy")
                .routeId(id)
                .stop();
    }

    private void acknowledge(String route, String ids) {
        context.getPropertiesComponent().addInitialProperty(KEY + route, ids);
    }

    private void start(LambdaRouteBuilder routes) throws Exception {
        context.addService(service);
        RouteBuilder.addRoutes(context, routes);
        context.start();
    }
}
