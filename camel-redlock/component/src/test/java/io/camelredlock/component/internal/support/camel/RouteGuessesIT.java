// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.support.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.TestRoutes;
import io.camelredlock.component.fixture.TwoMembers;
import io.camelredlock.component.internal.cluster.drain.MasterRouteShutdown;
import io.camelredlock.component.internal.support.options.CapturedLog;
import java.util.List;
import java.util.Map;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.component.timer.TimerConsumer;
import org.apache.camel.processor.aggregate.AggregateProcessor;
import org.apache.camel.processor.aggregate.UseLatestAggregationStrategy;
import org.apache.camel.support.DefaultUuidGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins what this package assumes about Camel. */
@Tag("camel-contract")
@Isolated("captures the log")
final class RouteGuessesIT extends TwoMembers {

    @RegisterExtension
    final CapturedLog log = new CapturedLog();

    @Test
    void endpointsShowTheirSourceKindAndOptions() throws Exception {
        JmsComponent renamed = new JmsBroker().transacted();
        a.context.addComponent("broker", renamed);
        a.addService().context.init();
        Endpoint queue = a.context.getEndpoint("master:orders:broker:in?concurrentConsumers=3");

        assertThat(EndpointInspector.isOf(queue, "kafka", "jms")).isTrue();
        assertThat(EndpointInspector.isOf(queue, "master", "broker")).isFalse();
        assertThat(EndpointInspector.option(queue, "transacted")).isEqualTo(true);
        assertThat(EndpointInspector.option(queue, "concurrentConsumers")).isEqualTo(3);
        assertThat(EndpointInspector.hasOption(queue, "selector")).isTrue();
        assertThat(EndpointInspector.hasOption(queue, "readLock")).isFalse();
        assertThat(EndpointInspector.option(queue, "readLock")).isNull();
    }

    @Test
    void routesListenersAndPrivateFieldsAreRecognised() throws Exception {
        a.route(underPolicy("policy"))
                .route(TestRoutes.master("bills", "master", journal.step("master")))
                .start();
        await().until(() -> journal.has("policy") && a.consumes("master"));
        Route master = a.context.getRoute("master");
        Route policy = a.context.getRoute("work");

        assertThat(RouteNamespaces.namespacesOf(master)).containsExactly("bills");
        assertThat(RouteNamespaces.namespacesOf(policy)).containsExactly("orders");
        assertThat(RouteNamespaces.startsByItself(policy)).isTrue();
        assertThat(MasterRouteShutdown.of(master).orElseThrow().runsUnder(a.peek("bills")))
                .isTrue();
        assertThat(MasterRouteShutdown.delegateOf(master)).isInstanceOf(TimerConsumer.class);
        assertThat(log.text()).doesNotContain("supported Camel release");

        RouteNamespaces.check(new DefaultUuidGenerator(), "orders");

        assertThat(log.text()).containsOnlyOnce("does not know Camel's listener");
    }

    @Test
    void camelAsksOurServiceBeforeItStopsTheSteps() throws Exception {
        a.route(TestRoutes.of(r -> r.from("master:orders:timer:work?delay=0")
                        .routeId("work")
                        .process(journal.step("begins"))
                        .process(exchange ->
                                await().dontCatchUncaughtExceptions().until(() -> !a.consumes("work")))
                        .aggregate(r.constant(1), new UseLatestAggregationStrategy())
                        .completionSize(9)
                        .forceCompletionOnStop()
                        .process(journal.step("delivers"))))
                .start();
        await().until(() -> journal.has("begins"));

        a.context.getRouteController().stopRoute("work");

        assertThat(journal.entries()).containsExactly("begins", "delivers");
    }

    @ParameterizedTest
    @CsvSource({
        "true, true",
        "false, false",
        "{{global}}, true",
        "{{given}}, true",
        "{{!given}}, false",
        "{{usual}}, true",
        "{{given:false}}, true",
        "{{?absent}}, false"
    })
    void theModelSaysWhichAggregatorOfATemplateForcesCompletion(String text, boolean forces) throws Exception {
        a.context.getPropertiesComponent().addInitialProperty("global", "true");
        a.route(TestRoutes.of(r -> r.routeTemplate("sum")
                        .templateParameter("name")
                        .templateParameter("given")
                        .templateParameter("usual", "true")
                        .from("master:{{name}}:direct:{{name}}")
                        .aggregate(r.constant(1), new UseLatestAggregationStrategy())
                        .id("plain")
                        .completionSize(9)
                        .log("plain")
                        .end()
                        .choice()
                        .when(r.constant(true))
                        .aggregate(r.constant(1), new UseLatestAggregationStrategy())
                        .completionSize(9)
                        .log("forced")
                        .setForceCompletionOnStop(text)))
                .start();
        for (String name : List.of("one", "two")) {
            a.context.addRouteFromTemplate(name, "sum", name + "-", null, Map.of("name", name, "given", "true"));
        }

        for (Route route : a.context.getRoutes()) {
            assertThat(route.getServices())
                    .filteredOn(AggregateProcessor.class::isInstance)
                    .map(step -> HiddenRouteOptions.forcesCompletion(route, (AggregateProcessor) step))
                    .containsExactly(false, forces);
        }
        assertThat(log.text()).doesNotContain("Cannot tell");
    }
}
