// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.shapes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.OneLockContext;
import java.time.Duration;
import org.apache.camel.component.seda.SedaEndpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("camel-contract")
class PermitBacklogIT extends OneLockContext {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void aBacklogStaysInItsQueueWhileOneConsumerUsesAllPermits() throws Exception {
        startRoutes(r -> r.from("seda:calls")
                .to("redlock:partner?permits=3")
                .process(locks.journal.workUntil(workMayEnd, "call")));
        SedaEndpoint calls = locks.context.getEndpoint("seda:calls", SedaEndpoint.class);
        for (int call = 0; call < 30; call++) {
            locks.template().sendBody(calls, call);
        }

        await().atMost(PATIENCE).until(() -> locks.journal.count("call begins") == 3);
        assertThat(calls.getCurrentQueueSize()).isGreaterThanOrEqualTo(26);

        workMayEnd.countDown();
        await().atMost(PATIENCE).until(() -> locks.journal.count("call ends") == 30);
    }
}
