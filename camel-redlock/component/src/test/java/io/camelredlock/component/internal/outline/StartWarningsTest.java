// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.outline;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.RedlockPolicy;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.WithoutRedis;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.apache.camel.Route;
import org.apache.camel.component.cron.CronComponent;
import org.apache.camel.component.cron.SpringCronEndpoint;
import org.apache.camel.component.seda.SedaComponent;
import org.apache.camel.component.seda.SedaEndpoint;
import org.apache.camel.impl.engine.PooledProcessorExchangeFactory;
import org.apache.camel.model.RouteDefinition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("camel-contract")
final class StartWarningsTest extends WithoutRedis {

    @ParameterizedTest
    @CsvSource({"master:n:kamelet:poll, 1", "kamelet:poll, 0", "master:n:direct:in, 0"})
    void masterCannotControlTheSourceOfAKamelet(String from, int warnings) throws Exception {
        RedlockClusterService service = new RedlockClusterService();
        service.setNodes(DeadNodes.dead(1));
        context.addService(service);

        RouteOutline outline = outlineOf(r -> {
            r.routeTemplate("poll").from("timer:poll?delay=3600000").to("kamelet:sink");
            r.from(from).log("polled");
        });

        assertThat(StartWarnings.of(outline))
                .hasSize(warnings)
                .allMatch(text -> text.contains("Kamelet behind master:"));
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
        context.getCamelContextExtension().setProcessorExchangeFactory(new PooledProcessorExchangeFactory());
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
            route.apply("pooled").to("redlock:a").split(r.body()).log("part");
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
                .containsExactlyInAnyOrder("batch", "stream", "full", "purged", "pooled");
    }
}
