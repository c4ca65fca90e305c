// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockLeadershipPolicy;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.TestRoutes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.camel.ExchangePattern;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.cluster.ClusteredRoutePolicyFactory;
import org.apache.camel.model.AggregateDefinition;
import org.apache.camel.processor.OnCompletionProcessor;
import org.apache.camel.spi.ShutdownAware;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The findings about the steps of a route. Each route that a test does not expect is a control. */
@Tag("camel-contract")
final class StepFindingsTest extends RoutesAtRest {

    private static final String WAITS = "?waitForTaskToComplete=Always&timeout=0";
    private static final String TICK = "?operation=oncePerTick&period=24h&lockName=daily-${body}";

    @Test
    void aQueueOutlastsItsLeader() throws Exception {
        RedlockLeadershipPolicy joined = new RedlockLeadershipPolicy();
        joined.setNamespace("orders");

        assertThat(findingsOf(r -> {
                    r.from("seda:work").log("outside");
                    r.from("direct:forward").to("seda:work");
                    led(r, "plain", "timer:a").to("seda:work");
                    underPolicy(r, "called", "timer:b").to("direct:forward");
                    led(r, "dynamic", "timer:c").toD("seda:${body}");
                    led(r, "never", "timer:d").to(ExchangePattern.InOut, "seda:work?waitForTaskToComplete=Never");
                    r.from("master:other:timer:e").routeId("foreign").to("seda:inside");

                    r.from("seda:inside").routeId("inside").routePolicy(joined).log("inside");
                    r.from("timer:f").to("seda:work");
                    led(r, "controls", "timer:g")
                            .errorHandler(r.deadLetterChannel("seda:work"))
                            .to("seda:inside", "seda:work" + WAITS, "stub:work")
                            .toD("seda:${body}" + WAITS)
                            .to(ExchangePattern.InOut, "seda:work")
                            .enrich("seda:work")
                            .wireTap("seda:work")
                            .setExchangePattern(ExchangePattern.InOut)
                            .to("seda:work");
                }))
                .filteredOn(found -> !found.equals("inside:queue-in-memory"))
                .containsExactlyElementsOf(Stream.of("called", "dynamic", "foreign", "never", "plain")
                        .map(id -> id + ":queue-outlasts-leader")
                        .toList());
    }

    @Test
    void aPolicyStopsAQueueBeforeItsSender() throws Exception {
        assertThat(findingsOf(r -> {
                    underPolicy(r, "sender", "timer:a").to("seda:work" + WAITS);
                    underPolicy(r, "reader", "seda:work").to("seda:work");

                    underPolicy(r, "alone", "timer:b").to("seda:plain" + WAITS);
                    r.from("seda:plain").log("not clustered");
                }))
                .filteredOn(found -> !found.equals("reader:queue-in-memory"))
                .containsExactly("sender:queue-stops-first");
    }

    @Test
    void aCompletionRunsOnAThreadOfItsOwn() throws Exception {
        assertThat(findingsOf(r -> {
                    led(r, "parallel", "timer:a")
                            .onCompletion()
                            .parallelProcessing()
                            .log("done");

                    led(r, "plain", "timer:b").onCompletion().log("done");
                    r.from("timer:c")
                            .log("not clustered")
                            .onCompletion()
                            .parallelProcessing()
                            .log("done");
                }))
                .isEqualTo(
                        ShutdownAware.class.isAssignableFrom(OnCompletionProcessor.class)
                                ? List.of()
                                : List.of("parallel:parallel-completion"));
    }

    @Test
    void aCalledAggregatorCompletesNoGroup() throws Exception {
        assertThat(findingsOf(r -> {
                    led(r, "caller", "timer:a")
                            .to("direct:open", "direct:forced")
                            .split(r.body())
                            .to("direct:parts");
                    batch(r, "open").completionSize(9).log("batch");

                    batch(r, "forced").completionSize(9).forceCompletionOnStop().log("batch");
                    batch(r, "parts").completionSize(r.header("lines")).log("batch");
                    batch(r, "uncalled").completionSize(9).log("batch");
                }))
                .containsExactly("open:called-open-groups");
    }

    private static AggregateDefinition batch(RouteBuilder routes, String id) {
        return routes.from("direct:" + id)
                .routeId(id)
                .aggregate(routes.constant(1), AggregationStrategies.groupedBody());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("before-camel-4.24") // camel-kamelet 4.18 calls a method that Camel 4.24 lacks
    void aPolicyStopsAKameletBeforeItsCaller(boolean clustersAll) throws Exception {
        if (clustersAll) {
            member.context.addRoutePolicyFactory(ClusteredRoutePolicyFactory.forNamespace("orders"));
        }

        assertThat(findingsOf(r -> {
                    r.routeTemplate("book").from("kamelet:source").log("booked");
                    r.from(clustersAll ? "timer:a" : "master:orders:timer:a")
                            .routeId("slips")
                            .to("kamelet:book");
                }))
                .isEqualTo(clustersAll ? List.of("slips:kamelet-stops-first") : List.of());
    }

    @Test
    @Tag("before-camel-4.24") // camel-kamelet 4.18 calls a method that Camel 4.24 lacks
    void aSupervisingControllerHidesNoOtherRoute() throws Exception {
        member.context
                .getRouteController()
                .supervising()
                .setInitialDelay(Duration.ofHours(1).toMillis());
        member.service.setClusterActions(true);
        member.addService()
                .route(TestRoutes.of(r -> {
                    r.routeTemplate("plain").from("timer:a").to("kamelet:sink");
                    underPolicy(r, "everywhere", "kamelet:plain");
                    r.from("master:stock:timer:b").log("stock");
                    r.from("direct:c").routeId("labelled").to("redlock:stock" + TICK);
                }))
                .start();

        assertThat(Findings.of(member.context))
                .containsExactly("everywhere:kamelet-runs-on-followers", "labelled:job-label-is-namespace");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLabelOfAJobIsANamespace(boolean clusterActions) throws Exception {
        member.service.setClusterActions(clusterActions);

        assertThat(findingsOf(r -> {
                    r.from("direct:a").routeId("labelled").to("redlock:orders" + TICK);

                    led(r, "stops-too", "timer:b").to("redlock:orders" + TICK);
                    r.from("direct:c").to("redlock:imports" + TICK);
                    r.from("direct:d").to("redlock:orders?lockName=order-${body}");
                    r.from("timer:e").to("redlock:orders?operation=oncePerTick");
                }))
                .isEqualTo(clusterActions ? List.of("labelled:job-label-is-namespace") : List.of());
    }
}
