// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.findings;

import static io.camelredlock.core.harness.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.outline.RouteOutline;
import java.io.IOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.apache.camel.Route;
import org.apache.camel.builder.AggregationStrategies;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.cron.CronComponent;
import org.apache.camel.component.cron.SpringCronEndpoint;
import org.apache.camel.component.seda.SedaComponent;
import org.apache.camel.component.seda.SedaEndpoint;
import org.apache.camel.model.ChoiceDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("camel-contract")
final class StartWarningsTest extends WithoutRedis {

    @ParameterizedTest
    @CsvSource({"master:n:kamelet:poll, 1", "kamelet:poll, 0", "master:n:direct:in, 0"})
    @Tag("before-camel-4.24") // camel-kamelet 4.18 calls a method that Camel 4.24 lacks
    void masterCannotControlTheSourceOfAKamelet(String from, int warnings) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(DeadNodes.dead(1));
        service.setKeyPrefix("redlock:");
        context.addService(service);

        RouteOutline outline = outlineOf(r -> {
            r.routeTemplate("poll").from("timer:poll?delay=3600000").to("kamelet:sink");
            r.from(from).log("polled");
        });

        assertThat(StartWarnings.of(outline))
                .hasSize(warnings)
                .allMatch(text -> text.harm().contains("Kamelet behind master:"));
    }

    @Test
    void springsCronHasNoOptionsThatCamelCanRead() throws Exception {
        SpringCronEndpoint cron = new SpringCronEndpoint("cron:job", context.getComponent("cron", CronComponent.class));

        assertThat(StartWarnings.of(outlineOf(r -> r.from(cron).log("fired")))).isEmpty();
    }

    @Test
    void aCheckThatFailsDoesNotStopTheStart() throws Exception {
        SedaEndpoint queue =
                new SedaEndpoint(
                        "seda:odd", context.getComponent("seda", SedaComponent.class), new LinkedBlockingQueue<>()) {
                    @Override
                    public boolean isPurgeWhenStopping() {
                        throw new UnsupportedOperationException();
                    }
                };

        outlineOf(r -> r.from("direct:in").to("redlock:a").to(queue));

        assertThat(context.isStarted()).isTrue();
    }

    @Test
    void namesTheStepsThatDropAnExchangeWithItsLease() throws Exception {

        RedlockPolicy policy = new RedlockPolicy();
        policy.setResource("a");
        outlineOf(r -> {
            Function<String, RouteDefinition> route =
                    id -> r.from("direct:" + id).routeId(id);
            route.apply("batch").to("redlock:a").to("direct:sorted");
            route.apply("stream").to("redlock:a?permits=2").resequence(r.body()).stream()
                    .log("next");
            route.apply("full")
                    .idempotentConsumer(r.body(), new RedlockIdempotentRepository("a"))
                    .to("seda:a?discardWhenFull=true");
            route.apply("purged").to("redlock:a").to("seda:b?purgeWhenStopping=true");
            route.apply("sorted").resequence(r.body()).to("redlock:b").to("seda:c");
            route.apply("duplicates")
                    .to("redlock:a")
                    .resequence(r.body())
                    .allowDuplicates()
                    .log("next");
            route.apply("policy").policy(policy).to("direct:sorted");
        });

        assertThat(context.getRoutes())
                .map(Route::getRouteId)
                .filteredOn(id -> StartWarnings.of(outlineOf(id)).toString().contains("Camel never completes"))
                .containsExactlyInAnyOrder("batch", "stream", "full", "purged");
    }

    /** Each shape has a route that keeps its lease until the risky step, and a similar one that does not. */
    @Test
    void aLeaseThatHasEndedOrBelongsToAnotherExchangeIsHarmless() throws Exception {
        outlineOf(r -> {
            r.from("direct:lock").to("redlock:a");
            r.from("direct:sort").resequence(r.body()).log("sorted");
            addEnds(r);
            addKeys(r);
            addCopies(r);
            addBranches(r);
        });

        for (Route route : context.getRoutes()) {
            assertThat(StartWarnings.of(outlineOf(route.getRouteId())))
                    .as(route.getRouteId())
                    .hasSize(route.getRouteId().startsWith("risky") ? 1 : 0);
        }
    }

    /** An exchange may pass any subset of the states, so the start cannot follow each way. */
    @Test
    void aWorkflowWithALockInEachOfManyStatesStartsAndIsStillChecked() {
        RouteOutline outline = assertTimeoutPreemptively(
                PATIENCE,
                () -> outlineOf(r -> {
                    ChoiceDefinition next = r.from("direct:next").choice();
                    for (int state = 0; state < 30; state++) {
                        next.when(r.header("state").isEqualTo(state)).to("direct:state" + state);
                        r.from("direct:state" + state).to("redlock:order").to("direct:next");
                    }
                    next.otherwise().to("seda:archive?discardWhenFull=true");
                }));

        assertThat(StartWarnings.of(outline)).singleElement().asString().contains("discardWhenFull");
    }

    private static RouteDefinition risky(RouteBuilder r, String shape) {
        return r.from("direct:risky-" + shape).routeId("risky-" + shape);
    }

    private static RouteDefinition harmless(RouteBuilder r, String shape) {
        return r.from("direct:harmless-" + shape).routeId("harmless-" + shape);
    }

    private static void addEnds(RouteBuilder r) {
        String release = "redlock:a?operation=release";
        harmless(r, "released").to("direct:lock").to(release).to("direct:sort");
        r.from("direct:books").to("direct:lock").to(release);
        r.from("direct:orders").to("direct:books");
        harmless(r, "released-two-calls-away").to("direct:orders").to("direct:sort");
        risky(r, "released-other").to("redlock:b").to(release).to("direct:sort");
        risky(r, "released-once").to("redlock:a").to("direct:lock").to(release).to("direct:sort");
        risky(r, "released-sometimes")
                .to("direct:lock")
                .filter(r.body())
                .to(release)
                .end()
                .to("direct:sort");
        harmless(r, "named")
                .to("redlock:x?lockName=${body}")
                .to("redlock:y?lockName=${body}&operation=handover")
                .to("direct:sort");
        risky(r, "named")
                .to("redlock:x?lockName=${body}")
                .to("redlock:x?lockName=${id}&operation=release")
                .to("direct:sort");
        harmless(r, "finally")
                .doTry()
                .to("direct:lock")
                .doFinally()
                .to(release)
                .end()
                .to("direct:sort");
        risky(r, "catch")
                .doTry()
                .to("direct:lock")
                .to(release)
                .doCatch(Exception.class)
                .to("direct:sort");
    }

    private static void addKeys(RouteBuilder r) {
        for (boolean endsWithBlock : new boolean[] {true, false}) {
            RedlockIdempotentRepository keys = new RedlockIdempotentRepository("keys-" + endsWithBlock);
            keys.setMarkAfterBlock(endsWithBlock);
            (endsWithBlock ? harmless(r, "key") : risky(r, "key"))
                    .idempotentConsumer(r.body(), keys)
                    .log("works")
                    .end()
                    .to("direct:sort");
        }
    }

    private static void addCopies(RouteBuilder r) {
        harmless(r, "tap").wireTap("direct:lock").to("direct:sort");
        harmless(r, "tapped").to("direct:lock").wireTap("direct:sort");
        risky(r, "tap").wireTap("direct:risky-released-other");
        harmless(r, "parts").split(r.body()).to("direct:lock").end().to("direct:sort");
        harmless(r, "parent").to("direct:lock").split(r.body()).to("direct:sort");
        risky(r, "parts").split(r.body()).to("direct:lock").to("direct:sort");
        risky(r, "shared")
                .split(r.body())
                .shareUnitOfWork()
                .to("direct:lock")
                .end()
                .to("direct:sort");
        harmless(r, "multicast").multicast().to("direct:lock", "direct:sort");
        harmless(r, "aggregate")
                .to("direct:lock")
                .aggregate(r.body(), AggregationStrategies.useLatest())
                .completionSize(2)
                .to("direct:sort");
        harmless(r, "handler")
                .onException(IOException.class)
                .to("direct:lock")
                .end()
                .to("direct:sort");
    }

    private static void addBranches(RouteBuilder r) {
        harmless(r, "choice")
                .choice()
                .when(r.body())
                .to("direct:lock")
                .otherwise()
                .to("direct:sort");
        risky(r, "choice").choice().when(r.body()).to("direct:lock").end().to("direct:sort");
        risky(r, "clause")
                .choice()
                .when(r.body())
                .log("other")
                .otherwise()
                .to("direct:lock")
                .to("direct:sort");
        harmless(r, "stop")
                .choice()
                .when(r.body())
                .to("direct:lock")
                .stop()
                .end()
                .to("direct:sort");
        harmless(r, "balanced").loadBalance().roundRobin().to("direct:lock", "direct:sort");
        risky(r, "balanced")
                .loadBalance()
                .roundRobin()
                .to("direct:lock", "log:a")
                .end()
                .to("direct:sort");
        harmless(r, "later").to("direct:sort").to("direct:lock");
        risky(r, "loop").loop(2).to("direct:sort").to("direct:lock");
    }

    @Test
    void aLongChainOfCallsKeepsItsWarning() throws Exception {
        RouteOutline outline = outlineOf(r -> {
            for (int i = 0; i < 60; i++) {
                r.from("direct:" + i).to("direct:" + (i + 1));
            }
            r.from("direct:60").to("redlock:a").to("seda:a?discardWhenFull=true");
        });

        assertThat(StartWarnings.of(outline)).hasSize(1);
    }
}
