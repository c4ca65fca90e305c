// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.transaction.TransactedScope;
import io.camelredlock.component.internal.work.WorkEnd;
import io.camelredlock.core.recipes.Schedule;
import io.camelredlock.core.recipes.ScheduledJob;
import java.time.Instant;
import org.apache.camel.Exchange;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Test;

class RunningTicksIT extends OneLockContext {

    private final RunningTicks ticks = new RunningTicks();

    @Test
    void aLateCureOfADeadlockSparesTheTickThatWasAwaited() throws Exception {
        startRoutes(r -> {});
        Exchange exchange = new DefaultExchange(locks.context);
        TransactedScope transaction = TransactedScope.enter(exchange, false);
        try {
            WorkEnd kept = run("kept", exchange);
            Runnable cure = ticks.endOfKept(WorkEnd.Dependent.of(exchange), "wanted");
            WorkEnd wanted = run("wanted", exchange);

            cure.run();

            assertThat(kept.waitsForThisThread()).isFalse();
            assertThat(wanted.waitsForThisThread()).isTrue();
        } finally {
            transaction.leave(false);
        }
    }

    private WorkEnd run(String name, Exchange exchange) {
        ScheduledJob job = new ScheduledJob(locks.component().redlock(), name, Schedule.UNKNOWN);
        WorkEnd work = WorkEnd.ofExchange(exchange, (outcome, failure) -> {});
        ticks.add(
                name,
                job.begin(Instant.ofEpochSecond(1), job.request(), false).join().orElseThrow(),
                work,
                () -> false);
        return work;
    }
}
