// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.Call;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.Set;
import org.apache.camel.builder.Builder;
import org.apache.camel.model.ProcessorDefinition;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Crosses every way to call a route with every feature. Each caller has a flaw, of which the start must warn. */
@Tag("camel-contract")
@Tag("slow")
@Isolated("captures the log")
final class CalledFeaturesTest extends WithoutRedis {

    enum Feature {
        LOCK,
        POLICY,
        PERMIT,
        TICK,
        KEY;

        ProcessorDefinition<?> addTo(RouteDefinition route, String name) {
            RedlockPolicy policy = new RedlockPolicy();
            policy.setResource(name);
            return switch (this) {
                case LOCK -> route.toD("redlock:order-${body}");
                case POLICY -> route.policy(policy);
                case PERMIT -> route.to("redlock:" + name + "?permits=2");
                case TICK -> route.to("redlock:" + name + "?operation=oncePerTick");
                case KEY -> route.idempotentConsumer(Builder.body(), new RedlockIdempotentRepository(name));
            };
        }

        String flawedConsumer(String name) {
            return this == TICK ? "timer:" + name + "?delay=3600000&repeatCount=1" : "seda:" + name;
        }

        String warning(String route) {
            return this == TICK
                    ? "Route " + route + " uses oncePerTick, but"
                    : "Route '" + route + "' can lose messages";
        }
    }

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @ParameterizedTest
    @EnumSource
    void theStartFindsTheFeatureBehindEveryCall(Feature feature) throws Exception {
        assertWarnings(feature, Call.available());
    }

    /** Each caller starts before Camel creates the called route. A templated route is not even defined by then. */
    @ParameterizedTest
    @EnumSource
    void aRunningContextFindsTheFeatureBehindEveryCall(Feature feature) throws Exception {
        context.start();
        Set<Call> calls = Call.available();
        calls.remove(Call.TEMPLATE);
        assertWarnings(feature, calls);
    }

    /** A handler is no way to a tick: the schedulers that share it would all count as schedulers of that job. */
    @ParameterizedTest
    @EnumSource
    void aDeadLetterChannelCallsItsRouteAsOnExceptionDoes(Feature feature) throws Exception {
        outlineOf(r -> {
            r.from(feature.flawedConsumer("channel"))
                    .routeId("channel")
                    .errorHandler(r.deadLetterChannel("{{unset:direct:dead}}"))
                    .log("works");
            r.from(feature.flawedConsumer("clause"))
                    .routeId("clause")
                    .onException(Exception.class)
                    .to("direct:dead")
                    .end()
                    .log("works");
            r.from(feature.flawedConsumer("plain")).routeId("plain").to("direct:dead");
            feature.addTo(r.from("direct:dead"), "dead").log("works");
        });

        await().until(() -> log.text().contains(feature.warning("plain")));
        assertThat(Set.of("channel", "clause"))
                .filteredOn(route -> log.text().contains(feature.warning(route)))
                .hasSize(feature == Feature.TICK ? 0 : 2);
    }

    @Test
    void aSharedDeadLetterRouteIsNotOnTheWayToATick() throws Exception {
        outlineOf(r -> {
            r.errorHandler(r.deadLetterChannel("direct:dead"));
            for (String job : Set.of("first", "second")) {
                r.from("timer:" + job + "?delay=3600000").routeId(job).to("redlock:stock");
            }
            r.from("direct:dead").to("redlock:report?operation=oncePerTick");
        });

        for (String job : Set.of("first", "second")) {
            RouteOutline outline =
                    RouteOutlines.of(context).find(context.getRoute(job)).orElseThrow();
            OutlineStep lock = outline.root().children.get(0);
            assertThat(outline.root().reach(step -> true))
                    .anyMatch(step -> step.targets.toString().contains("report"));
            assertThat(outline.root().reach(OutlineStep::isOnMainPath)).containsExactly(outline.root(), lock);
        }
    }

    private void assertWarnings(Feature feature, Set<Call> calls) throws Exception {
        outlineOf(r -> {
            r.from(feature.flawedConsumer("harmless")).routeId("harmless").to("direct:plain");
            r.from("direct:plain").log("no feature");
            for (Call call : calls) {
                String name = call.name();
                call.addTo(r.from(feature.flawedConsumer(name)).routeId(name), r, name);
                feature.addTo(r.from("direct:" + name), name).log("works");
            }
        });

        await().untilAsserted(() -> assertThat(calls)
                .filteredOn(call -> !log.text().contains(feature.warning(call.name())))
                .isEmpty());
        assertThat(log.text()).doesNotContain(feature.warning("harmless"), "could not be");
    }
}
