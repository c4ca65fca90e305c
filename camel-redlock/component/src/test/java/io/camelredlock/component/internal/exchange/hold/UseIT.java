// SPDX-License-Identifier: Apache-2.0
package io.camelredlock.component.internal.exchange.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.camelredlock.component.fixture.OneLockContext;
import io.camelredlock.component.internal.exchange.activity.ExchangeActivity;
import io.camelredlock.component.internal.exchange.activity.RunningParts;
import io.camelredlock.component.internal.exchange.copies.ExchangeLineage;
import io.camelredlock.core.Lease;
import org.apache.camel.Exchange;
import org.apache.camel.impl.engine.DefaultUnitOfWork;
import org.apache.camel.support.DefaultExchange;
import org.apache.camel.support.SynchronizationAdapter;
import org.junit.jupiter.api.Test;

/** How an exchange becomes the user of a lease while other threads look at that lease. */
final class UseIT extends OneLockContext {

    /** A parallel part would take a lock with a user and no holder for one that is left to it, and enter at once. */
    @Test
    void anAcquirerOwnsTheLockOnlyOnceItIsTheHolder() throws Exception {
        startRoutes(r -> {});
        Hold hold = holdOn(locks.heldByOther("orders"));
        Exchange part = new DefaultExchange(locks.context);
        part.getExchangeExtension().setUnitOfWork(new DefaultUnitOfWork(part));
        ExchangeActivity activity = new ExchangeActivity(ExchangeLineage.of(part, null), new RunningParts(() -> false));
        activity.endWith(new SynchronizationAdapter(), part);
        Thread acquirer = new Thread(() -> Use.ofAcquirer(hold, activity, part));

        synchronized (hold.turns()) {
            acquirer.start();
            await().until(() -> acquirer.getState() == Thread.State.BLOCKED);
            assertThat(hold.isOwnedBy(part)).isFalse();
        }

        acquirer.join();
        assertThat(hold.isOwnedBy(part)).isTrue();
    }

    private Hold holdOn(Lease lease) {
        return new Hold(
                lease,
                LockPurpose.lock(lease),
                HoldRules.GUARDED,
                () -> {
                    throw new AssertionError("nothing here needs a timer");
                },
                locks.component().redlock(),
                () -> {},
                new Doubt(lease, (_, _, _, _) -> {
                    throw new AssertionError("nothing here pauses");
                }));
    }
}
