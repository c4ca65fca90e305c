// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockClusterService;
import io.camelredlock.component.fixture.DeadNodes;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.camel.component.cron.CronComponent;
import org.apache.camel.component.cron.SpringCronEndpoint;
import org.apache.camel.component.seda.SedaComponent;
import org.apache.camel.component.seda.SedaEndpoint;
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
}
