// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.lock.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.RedlockIdempotentRepository;
import io.camelredlock.component.fixture.Call;
import io.camelredlock.component.fixture.JmsBroker;
import io.camelredlock.component.fixture.WithoutRedis;
import io.camelredlock.component.internal.support.routes.RouteOutline;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("camel-contract")
final class RepositoryRouteCheckTest extends WithoutRedis {

    private final RedlockIdempotentRepository once = new RedlockIdempotentRepository("orders");

    @Test
    void eachFlawHasItsWarning(@TempDir Path folder) throws Exception {
        context.getRegistry().bind("once", once);
        RouteOutline outline =
                outlineOf(r -> r.from("file:" + folder + "?readLock=idempotent&idempotentRepository=#once&preMove=busy")
                        .idempotentConsumer(r.body(), once)
                        .eager(false)
                        .log("works"));

        assertThat(RepositoryRouteCheck.check(once, outline))
                .hasSize(3)
                .asString()
                .contains("Set idempotentKey", "with preMove", "with eager=false");
    }

    @ParameterizedTest
    @CsvSource({"TO, 1", "ENRICH, 1", "ROUTING_SLIP, 1", "WIRE_TAP, 0"})
    void aCalledRouteSendsInTheTransactionOfTheConsumer(Call call, int warnings) throws Exception {
        context.addComponent("jms", new JmsBroker().transacted());
        RouteOutline outline = outlineOf(r -> {
            r.from("jms:orders")
                    .autoStartup(false)
                    .idempotentConsumer(r.body(), once)
                    .to("direct:work");
            call.addTo(r.from("direct:work"), r, "send");
            r.from("direct:send").to("jms:accepted");
        });

        assertThat(RepositoryRouteCheck.check(once, outline)).hasSize(warnings);
    }
}
