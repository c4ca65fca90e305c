// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.admin.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.RedlockConstants;
import io.camelredlock.component.fixture.Findings;
import io.camelredlock.component.fixture.LeavingLeader;
import io.camelredlock.core.Lease;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.Exchange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a job and its copy, with and without the cures of {@code shared-job-name}. */
@Tag("slow")
@Tag("lengthy")
final class SharedJobNamesIT extends LeavingLeader {

    private static final String TICK = "?operation=oncePerTick";
    private static final List<String> ROUTES = List.of("sales", "stock");

    private final Map<Long, Integer> runsByTick = new ConcurrentHashMap<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void routesWithOneNameShareItsTicks(boolean callOneStep) throws Exception {
        ROUTES.forEach(id -> a.context
                .getPropertiesComponent()
                .addInitialProperty("camel.redlock.acknowledged." + id, "shared-job-name"));
        start(r -> {
            r.from("direct:report").to("redlock:report" + TICK).process(this::count);
            for (String id : ROUTES) {
                if (callOneStep) {
                    r.from("timer:" + id).to("direct:report");
                } else {
                    r.from("timer:" + id)
                            .routeId(id)
                            .to("redlock:report" + TICK)
                            .process(this::count);
                }
            }
        });

        await().until(() -> runsByTick.size() >= 5);

        assertThat(runsByTick.values()).containsOnly(1);
        assertThat(Findings.of(a.context)).isEmpty();
    }

    @Test
    void withANameEachBothRunAfterAFailureAndALostLease() throws Exception {
        CompletableFuture<Lease> held = new CompletableFuture<>();
        start(r -> ROUTES.forEach(id -> r.from("timer:" + id)
                .to("redlock:" + id + TICK)
                .process(run -> {
                    if (id.equals("sales") && !journal.has("failed")) {
                        journal.write("failed");
                        throw new NumberFormatException("bad");
                    } else if (id.equals("sales")
                            && held.complete(run.getProperty(RedlockConstants.LEASE, Lease.class))) {
                        hang();
                    }
                })
                .process(this::count)));
        await("the slow run").until(held::isDone);
        nodes.get(0).freeze();
        await("the loss").until(() -> !held.join().isValid());
        workMayEnd.countDown();
        runsByTick.clear();
        nodes.get(0).thaw();

        await().untilAsserted(() ->
                assertThat(runsByTick.values()).filteredOn(runs -> runs == 2).hasSizeGreaterThanOrEqualTo(5));

        assertThat(Findings.of(a.context)).isEmpty();
    }

    private void count(Exchange run) {
        runsByTick.merge(run.getMessage().getHeader(RedlockConstants.TICK, Long.class), 1, Integer::sum);
    }
}
